@echo off
rem Starts a class of Barnabas: kafka-run-class.bat [JVM options...] CLASS [arguments...]
rem
rem Honoured, as in Apache Kafka: JAVA_HOME, CLASSPATH, KAFKA_HEAP_OPTS, KAFKA_JVM_PERFORMANCE_OPTS, KAFKA_OPTS,
rem KAFKA_LOG4J_OPTS, KAFKA_JMX_OPTS, JMX_PORT, LOG_DIR.
rem The other scripts start this one without "call", because "call" would replace percent signs in the arguments again.

if "%~1"=="" (
  echo USAGE: %~nx0 classname [opts]
  exit /b 1
)
setlocal DisableDelayedExpansion
for %%i in ("%~dp0..\..") do set "base_dir=%%~fi"

rem A packaged tree has libs\. A checkout has it where the distribution module put it.
set "libs=%base_dir%\libs"
if not exist "%libs%\" set "libs=%base_dir%\scripts\distribution\target\libs"
if not exist "%libs%\" (
  echo Barnabas is not built yet: "%base_dir%" has no libs\. Run: mvn -B package -DskipTests 1>&2
  exit /b 1
)

set "java=java"
if defined JAVA_HOME set "java=%JAVA_HOME%\bin\java.exe"
if defined JAVA_HOME if not exist "%java%" (
  echo No Java found in JAVA_HOME="%JAVA_HOME%": set it to a JDK or JRE 17 or newer. 1>&2
  exit /b 1
)

if not defined LOG_DIR set "LOG_DIR=%base_dir%\logs"

rem The start scripts of the servers set this variable. All other classes are commands: they end before optimized code pays.
set "log4j_file=tools-log4j.properties"
set "jvm_opts=-XX:-UsePerfData -XX:TieredStopAtLevel=1"
if defined BARNABAS_SERVER (
  set "log4j_file=log4j.properties"
  set "jvm_opts=-XX:+ExitOnOutOfMemoryError -Dio.netty.leakDetection.level=disabled"
  if not exist "%LOG_DIR%\" mkdir "%LOG_DIR%"
)

rem The JVM refuses to start with two collectors. So the serial one is named only for our own small heaps, and only if the
rem operator has no options. Otherwise the JVM chooses, as a rule G1.
set "collector=-XX:+UseSerialGC"
for %%v in (KAFKA_HEAP_OPTS KAFKA_OPTS KAFKA_JMX_OPTS KAFKA_LOG4J_OPTS JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS) do if defined %%v set "collector="
if not defined BARNABAS_HEAP set "BARNABAS_HEAP=-Xmx256M"
if not defined KAFKA_HEAP_OPTS set "KAFKA_HEAP_OPTS=%BARNABAS_HEAP%"
if not defined KAFKA_JVM_PERFORMANCE_OPTS set "KAFKA_JVM_PERFORMANCE_OPTS=%collector% %jvm_opts% -Djava.awt.headless=true -Dio.netty.jfr.enabled=false"
if not defined KAFKA_LOG4J_OPTS set KAFKA_LOG4J_OPTS="-Dlog4j.configuration=file:%base_dir%\config\%log4j_file%"
set "log_name="
if "%BARNABAS_SERVER%"=="zookeeper" set "log_name=-Dkafka.logs.name=zookeeper"
rem Windows does not tell kafka-server-stop.bat the working directory of a process. The dot keeps a backslash from escaping the quote.
set "start_dir=-Dbarnabas.start.dir=%CD%\."

rem A command does not open the port of the server beside it.
set "jmx=-Dcom.sun.management.jmxremote"
if not defined BARNABAS_SERVER set "KAFKA_JMX_OPTS="
if not defined BARNABAS_SERVER set "JMX_PORT="
if defined JMX_PORT if not defined KAFKA_JMX_OPTS set "KAFKA_JMX_OPTS=%jmx% %jmx%.authenticate=false %jmx%.ssl=false"
if defined JMX_PORT set "KAFKA_JMX_OPTS=%KAFKA_JMX_OPTS% %jmx%.port=%JMX_PORT% %jmx%.rmi.port=%JMX_PORT%"

rem Other jars in libs\ must not hide ours. Ours are named one by one only then, because a line has at most 8191 characters.
set "other_jars=0"
pushd "%libs%"
if exist jars.txt for %%j in (*.jar) do set /a other_jars+=1 > nul
if exist jars.txt for /f %%j in (jars.txt) do if exist %%j set /a other_jars-=1 > nul
popd
set "class_path=%libs%\*"
if not %other_jars%==0 set "class_path="
if not %other_jars%==0 for /f "usebackq" %%j in ("%libs%\jars.txt") do call set "class_path=%%class_path%%%libs%\%%j;"
if not %other_jars%==0 set "class_path=%class_path:~0,-1%"

rem Apache's jars for plugins, if they are installed for this release, and if a plugin may need them.
set "plugins=%base_dir%\components\plugins\libs"
if "%BARNABAS_SERVER%"=="zookeeper" goto without_plugins
if not exist "%plugins%\pom.xml" goto without_plugins
fc "%plugins%\pom.xml" "%base_dir%\config\components\plugins.xml" > nul
if errorlevel 1 goto without_plugins
rem A remote storage manager has a class path of its own, so only the settings show it.
set "names_store="
for %%i in (%*) do if /i "%%~xi"==".properties" findstr /r /c:"^ *remote\.log\.storage\.manager\.class\.name" "%%~i" > nul 2>&1 && set "names_store=1"
for %%i in (%*) do if "%%~i"=="remote.log.storage.manager.class.name" set "names_store=1"
set | findstr /c:"-javaagent:" > nul
if errorlevel 1 if %other_jars%==0 if not defined CLASSPATH if not defined names_store goto without_plugins
set "class_path=%class_path%;%libs%\adapters\*;%plugins%\*"
:without_plugins
rem The console consumer filters and decodes records with these libraries.
if "%~1"=="io.barnabas.tools.console.ConsoleConsumer" set "class_path=%class_path%;%libs%\schemas\*"
if "%~1"=="io.barnabas.tools.resources.ResourcesCommand" set "class_path=%class_path%;%libs%\yaml\*"
rem The AWS SDK for tiered storage in S3, if it is installed.
if exist "%base_dir%\components\s3\libs\pom.xml" set "class_path=%class_path%;%libs%\tier\*;%base_dir%\components\s3\libs\*"
if not %other_jars%==0 set "class_path=%class_path%;%libs%\*"
if defined CLASSPATH set "class_path=%class_path%;%CLASSPATH%"

rem Without these, Java 24 and newer warn of native code and of sun.misc.Unsafe. Older ones accept them too.
set "access=--enable-native-access=ALL-UNNAMED -Dsun.misc.unsafe.memory.access=allow"

"%java%" %KAFKA_HEAP_OPTS% %KAFKA_JVM_PERFORMANCE_OPTS% %access% %KAFKA_JMX_OPTS% "-Dbarnabas.home=%base_dir%" "-Dkafka.logs.dir=%LOG_DIR%" "%start_dir%" %log_name% %KAFKA_LOG4J_OPTS% %KAFKA_OPTS% -cp "%class_path%" %*
