@echo off
rem Starts a broker: kafka-server-start.bat server.properties [--override property=value]*
if "%~1"=="" (
  echo USAGE: %~nx0 server.properties [--override property=value]*
  exit /b 1
)
setlocal
set "BARNABAS_SERVER=broker"
set "BARNABAS_HEAP=-Xms24M -Xmx1G"
"%~dp0kafka-run-class.bat" kafka.Kafka %*
