@echo off
"%~dp0kafka-run-class.bat" io.barnabas.tools.resources.ResourcesCommand %*
