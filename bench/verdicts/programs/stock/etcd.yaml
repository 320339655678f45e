# The members' names differ from those of their services, and all advertise localhost.
services:
  etcd1:
    build: .
    expose: [2379]
    command: >-
      etcd --name infra1
      --listen-client-urls http://0.0.0.0:2379 --advertise-client-urls http://localhost:2379
      --listen-peer-urls http://0.0.0.0:2380 --initial-advertise-peer-urls http://etcd1:2380
      --initial-cluster infra1=http://etcd1:2380,infra2=http://etcd2:2380,infra3=http://etcd3:2380
  etcd2:
    build: .
    expose: [2379]
    command: >-
      etcd --name infra2
      --listen-client-urls http://0.0.0.0:2379 --advertise-client-urls http://localhost:2379
      --listen-peer-urls http://0.0.0.0:2380 --initial-advertise-peer-urls http://etcd2:2380
      --initial-cluster infra1=http://etcd1:2380,infra2=http://etcd2:2380,infra3=http://etcd3:2380
  etcd3:
    build: .
    expose: [2379]
    command: >-
      etcd --name infra3
      --listen-client-urls http://0.0.0.0:2379 --advertise-client-urls http://localhost:2379
      --listen-peer-urls http://0.0.0.0:2380 --initial-advertise-peer-urls http://etcd3:2380
      --initial-cluster infra1=http://etcd1:2380,infra2=http://etcd2:2380,infra3=http://etcd3:2380
