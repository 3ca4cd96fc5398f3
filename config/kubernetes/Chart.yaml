apiVersion: v2
name: barnabas
description: Barnabas brokers with ZooKeeper. README.md is the guide.
version: 0.1.0
