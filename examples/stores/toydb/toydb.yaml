# dsp.config.ts sets each node's addresses and folder through the environment.
fsync: true
# So low that a short run compacts its files at a restart.
compact_min_bytes: 1000
compact_threshold: 0.05
