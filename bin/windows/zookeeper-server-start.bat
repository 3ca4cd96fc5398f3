@echo off
rem Starts a ZooKeeper server: zookeeper-server-start.bat zookeeper.properties
if "%~1"=="" (
  echo USAGE: %~nx0 zookeeper.properties
  exit /b 1
)
setlocal
set "BARNABAS_SERVER=zookeeper"
set "BARNABAS_HEAP=-Xms16M -Xmx512M"
"%~dp0kafka-run-class.bat" io.barnabas.coordination.zookeeper.QuorumPeerMain %*
