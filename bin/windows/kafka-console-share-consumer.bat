@echo off
setlocal
set "BARNABAS_HEAP=-Xmx512M"
"%~dp0kafka-run-class.bat" io.barnabas.tools.console.ConsoleShareConsumer %*
