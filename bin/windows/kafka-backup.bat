@echo off
setlocal
set "BARNABAS_HEAP=-Xms64M -Xmx1G"
"%~dp0kafka-run-class.bat" io.barnabas.tools.topicbackup.TopicBackupCommand %*
