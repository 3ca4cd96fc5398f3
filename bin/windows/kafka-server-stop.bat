@echo off
rem Ends every broker of this machine at once, or only the one named with --node-id=ID. To stop one cleanly, press Ctrl+C in its window.
setlocal DisableDelayedExpansion
set "node_id="

rem A mistyped word must not stop all servers. Many service files pass -daemon and the settings file, which are ignored.
:next
if "%~1"=="" if "%~2"=="" goto stop
set "known="
if "%~1"=="" set "known=1"
if "%~1"=="-daemon" set "known=1"
for %%e in (.properties .cfg .conf) do if /i "%~x1"=="%%e" set "known=1"
if not "%~x1"=="" if exist "%~1" set "known=1"
if defined known goto accept
rem cmd.exe splits an argument at an equals sign.
if not "%~1"=="--node-id" goto refuse
if "%~2"=="" goto refuse
set "node_id=%~2"
shift
:accept
shift
goto next

:refuse
echo USAGE: kafka-server-stop.bat [--node-id=ID] 1>&2
if "%~1"=="--help" exit /b 1
set "node_id=%~1"
for /f "delims=0123456789" %%c in ("%~1") do set "node_id=ID"
echo Nothing was stopped, because the argument "%~1" is unknown. To stop one broker, use --node-id=%node_id% 1>&2
exit /b 1

rem The id is in the broker's file, or in its last --override. A relative path starts at the directory that its command line names.
:stop
set "script=function id($line) { $folder = [regex]::Match($line, '-Dbarnabas\.start\.dir=([^\x22]*)').Groups[1].Value;"
set "script=%script% $file = [regex]::Match($line, 'kafka\.Kafka +(\x22[^\x22]*|\S*)').Groups[1].Value.Trim([char]34);"
set "script=%script% $settings = @(Get-Content -LiteralPath ([IO.Path]::Combine($folder, $file))) + ($line -split '[ \x22]|--override=');"
set "script=%script% $settings -match '^\s*(node|broker)\.id\s*[=:]' -replace '.*[=:]|\s' | Select-Object -Last 1 };"
set "script=%script% $found = Get-CimInstance Win32_Process | Where-Object { $_.Name -eq 'java.exe' -and $_.CommandLine -match ' \S*kafka\.Kafka ' };"
set "script=%script% if ($env:node_id) { $found = $found | Where-Object { $_ -and (id $_.CommandLine) -eq $env:node_id } };"
powershell -NoProfile -Command "%script% if (-not $found) { 'No kafka server to stop'; exit 1 }; $found | ForEach-Object { Stop-Process -Force -Id $_.ProcessId }"
