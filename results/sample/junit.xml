<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="dsp" tests="27" failures="0" errors="0" time="13.702">
  <testsuite name="replicated-log-register-partition seed sample" tests="27" failures="0" errors="0" skipped="0" time="13.702">
    <properties>
      <property name="verdict" value="valid"/>
      <property name="seed" value="sample"/>
      <property name="folder" value="results/sample"/>
      <property name="replay" value="npx dsp test --nodes 3 --nemesis partition --rate 40 --time-limit 8 --toxiproxy embedded --fault-seconds 1-2 --calm-seconds 1-2 --seed sample"/>
      <property name="recheck" value="npx dsp check results/sample"/>
      <property name="dsp" value="1.3.0"/>
      <property name="node" value="v26.15.1"/>
      <property name="toxiproxy" value="embedded"/>
    </properties>
    <testcase classname="replicated-log-register-partition seed sample" name="run" time="13.025"/>
    <testcase classname="replicated-log-register-partition seed sample" name="linearizable" time="0.000"/>
    <testcase classname="replicated-log-register-partition seed sample" name="availability" time="0.000"/>
    <testcase classname="replicated-log-register-partition seed sample" name="unexpected-exits" time="0.000"/>
    <testcase classname="replicated-log-register-partition seed sample" name="leaks" time="0.000"/>
    <testcase classname="replicated-log-register-partition seed sample" name="log-patterns" time="0.000"/>
    <testcase classname="replicated-log-register-partition seed sample" name="assertions" time="0.000"/>
    <testcase classname="replicated-log-register-partition seed sample" name="calm" time="0.000"/>
    <testcase classname="replicated-log-register-partition seed sample" name="one-leader-per-generation" time="0.000"/>
    <testcase classname="replicated-log-register-partition seed sample" name="followed-leaders-stay" time="0.000"/>
    <testcase classname="replicated-log-register-partition seed sample" name="generation-never-goes-back" time="0.000"/>
    <testcase classname="replicated-log-register-partition seed sample" name="committed-entries-agree" time="0.000"/>
    <testcase classname="replicated-log-register-partition seed sample" name="committed-entries-stay" time="0.000"/>
    <testcase classname="replicated-log-register-partition seed sample" name="high-water-mark-never-goes-back" time="0.000"/>
    <testcase classname="replicated-log-register-partition seed sample" name="segments-are-contiguous" time="0.000"/>
    <testcase classname="replicated-log-register-partition seed sample" name="discarded-entries-are-covered" time="0.000"/>
    <testcase classname="replicated-log-register-partition seed sample" name="snapshots-agree" time="0.000"/>
    <testcase classname="replicated-log-register-partition seed sample" name="applied-entries-are-on-a-majority" time="0.000"/>
    <testcase classname="replicated-log-register-partition seed sample" name="updates-run-alone" time="0.000"/>
    <testcase classname="replicated-log-register-partition seed sample" name="updates-keep-their-turn" time="0.000"/>
    <testcase classname="replicated-log-register-partition seed sample" name="update-queues-are-bounded" time="0.000"/>
    <testcase classname="replicated-log-register-partition seed sample" name="answered-once" time="0.000"/>
    <testcase classname="replicated-log-register-partition seed sample" name="one-connection-to-each-peer" time="0.000"/>
    <testcase classname="replicated-log-register-partition seed sample" name="appends-arrive-in-order" time="0.000"/>
    <testcase classname="replicated-log-register-partition seed sample" name="requests-in-flight-are-bounded" time="0.000"/>
    <testcase classname="replicated-log-register-partition seed sample" name="leases-last-their-time" time="0.000"/>
    <testcase classname="replicated-log-register-partition seed sample" name="completeness" time="0.000"/>
  </testsuite>
</testsuites>
