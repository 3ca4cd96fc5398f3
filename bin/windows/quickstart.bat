@echo off
rem Builds if needed, starts ZooKeeper and a broker, creates the topic 'orders', writes events and reads them back. The script can
rem run again at any time. It uses the servers that are already running.
setlocal DisableDelayedExpansion
cd /d "%~dp0..\.."
if errorlevel 1 exit /b 1

if exist libs\ goto built
if exist scripts\distribution\target\libs\cds\tool.classlist goto built
echo ==^> Building Barnabas (once; one to three minutes, while Maven fetches what it needs)
set "problem=the build failed. It needs a JDK 17 or newer, and Maven 3.8 or newer in PATH."
call mvn -B -q package -Dquickstart -pl scripts/distribution -am
if errorlevel 1 goto failed
:built

set "problem=Barnabas does not run. It needs Java 17 or newer, in JAVA_HOME or PATH."
call bin\windows\kafka-topics.bat --version > nul
if errorlevel 1 goto failed

set "zookeeper=localhost:2181"
set "broker=localhost:9092"
set "console="
for /f "tokens=1,2 delims== " %%a in (config\zookeeper.properties) do if "%%a"=="clientPort" set "zookeeper=localhost:%%b"
for /f "tokens=1,3 delims==/, " %%a in (config\server.properties) do if "%%a"=="listeners" set "broker=%%b"
for /f "tokens=1,2 delims== " %%a in (config\server.properties) do if "%%a"=="barnabas.http.listener" set "console=%%b"
set "broker=%broker:0.0.0.0:=:%"
if "%broker:~0,1%"==":" set "broker=localhost%broker%"
set "orders=--bootstrap-server %broker% --topic orders"
if not defined LOG_DIR set "LOG_DIR=%CD%\logs"
if not exist "%LOG_DIR%\" mkdir "%LOG_DIR%"
set "scratch=%LOG_DIR%\quickstart.txt"

echo ==^> ZooKeeper on %zookeeper%
set "problem=ZooKeeper does not answer. The window 'zookeeper' says why."
call :start_server zookeeper zookeeper.properties "zookeeper-shell.bat %zookeeper% ls /"
if errorlevel 1 goto failed

echo ==^> Broker on %broker%
set "problem=the broker does not answer. The window 'kafka' says why."
call :start_server kafka server.properties "kafka-topics.bat --bootstrap-server %broker% --list"
if errorlevel 1 goto failed

echo ==^> Writing 5 events to 'orders'
set "problem=the events could not be written."
call bin\windows\kafka-topics.bat %orders% --create --if-not-exists --partitions 3
if errorlevel 1 goto failed
call bin\windows\kafka-topics.bat %orders% --describe
set "run=run-%RANDOM%%RANDOM%"
type nul > "%scratch%"
for /l %%n in (1,1,5) do >> "%scratch%" echo customer-%%n:order %%n of %run%
call bin\windows\kafka-console-producer.bat %orders% --property parse.key=true --property key.separator=: < "%scratch%"
if errorlevel 1 goto failed

echo ==^> Reading 'orders' from its beginning
rem With the number of events, the consumer ends at once. Old events may have been deleted.
set "events=0"
call bin\windows\kafka-get-offsets.bat %orders% --time latest > "%scratch%"
for /f "usebackq tokens=3 delims=:" %%n in ("%scratch%") do set /a events+=%%n > nul
call bin\windows\kafka-get-offsets.bat %orders% --time earliest > "%scratch%"
for /f "usebackq tokens=3 delims=:" %%n in ("%scratch%") do set /a events-=%%n > nul
call bin\windows\kafka-console-consumer.bat %orders% --from-beginning --property print.key=true --max-messages %events% --timeout-ms 60000 > "%scratch%"
set "found=0"
for /f "usebackq tokens=1-5" %%a in ("%scratch%") do if "%%e"=="%run%" echo     %%a %%b %%c %%d %%e
for /f "usebackq tokens=5" %%e in ("%scratch%") do if "%%e"=="%run%" set /a found+=1 > nul
set "problem=expected the 5 events just written, found %found%."
if not %found%==5 goto failed

echo.
echo It works: ZooKeeper and one broker run on this machine, and 'orders' holds %events% events.
echo.
if defined console echo   console       http://%console% in a browser
echo   logs          "%LOG_DIR%"
echo   write         bin\windows\kafka-console-producer.bat %orders%
echo   read          bin\windows\kafka-console-consumer.bat %orders% --from-beginning
echo   stop          Ctrl+C in the window 'kafka', then in the window 'zookeeper'
exit /b 0

:failed
echo quickstart: %problem% 1>&2
exit /b 1

rem start_server NAME SETTINGS PROBE: starts the server in a new window, unless the command PROBE succeeds.
:start_server
call bin\windows\%~3 > nul 2>&1
if not errorlevel 1 (
  echo     already running
  exit /b 0
)
setlocal
rem Windows cannot rotate a log file that another server has open.
set "LOG_DIR=%LOG_DIR%\%1"
start "%1" /min cmd /k bin\windows\%1-server-start.bat "%CD%\config\%2"
set "tries=0"
:probe
rem Pauses for a second. The command "timeout" fails without a keyboard.
ping -n 2 127.0.0.1 > nul
call bin\windows\%~3 > nul 2>&1
if not errorlevel 1 (
  echo     started
  exit /b 0
)
set /a tries+=1 > nul
if %tries% lss 20 goto probe
exit /b 1
