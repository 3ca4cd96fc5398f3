@echo off
"%~dp0kafka-run-class.bat" io.barnabas.tools.kraft.KRaftExportCommand %*
