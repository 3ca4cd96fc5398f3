@echo off
setlocal
set "BARNABAS_HEAP=-Xmx1G"
"%~dp0kafka-run-class.bat" io.barnabas.tools.zookeeperbackup.BackupCommand %*
