@echo off
rem Ends every ZooKeeper server of this machine at once. To stop one cleanly, press Ctrl+C in its window.
setlocal DisableDelayedExpansion

rem A mistyped word must not stop all servers. Many service files pass -daemon and the settings file, which are ignored.
:next
if "%~1"=="" if "%~2"=="" goto stop
set "known="
if "%~1"=="" set "known=1"
if "%~1"=="-daemon" set "known=1"
for %%e in (.properties .cfg .conf) do if /i "%~x1"=="%%e" set "known=1"
if not "%~x1"=="" if exist "%~1" set "known=1"
if not defined known goto refuse
shift
goto next

:refuse
echo USAGE: zookeeper-server-stop.bat (stops every ZooKeeper server on this machine, and takes no options) 1>&2
if not "%~1"=="--help" echo Nothing was stopped, because the argument "%~1" is unknown. 1>&2
exit /b 1

:stop
powershell -NoProfile -Command "$found = Get-CimInstance Win32_Process | Where-Object { $_.Name -eq 'java.exe' -and $_.CommandLine -match ' \S*QuorumPeerMain ' }; if (-not $found) { 'No zookeeper server to stop'; exit 1 }; $found | ForEach-Object { Stop-Process -Force -Id $_.ProcessId }"
