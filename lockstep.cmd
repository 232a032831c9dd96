@echo off
rem Starts Lockstep on Windows. In a source checkout it first rebuilds changed code.
setlocal
set "HERE=%~dp0"
set "JAVA=java"
if defined JAVA_HOME set "JAVA=%JAVA_HOME%\bin\java.exe"
"%JAVA%" -fullversion 2>&1 | findstr /r /c:"version .2[5-9]" /c:"version .[3-9][0-9]" >nul
if errorlevel 1 (
  echo lockstep: Java is missing or too old: install a JDK, 25 or newer, and set JAVA_HOME to its home directory>&2
  exit /b 2
)
rem The user's collector and heap size take precedence, and a file of options may have both.
setlocal EnableDelayedExpansion
set "OPTIONS=- !JAVA_TOOL_OPTIONS! !JDK_JAVA_OPTIONS! !_JAVA_OPTIONS! !LOCKSTEP_JAVA_OPTS!"
set "OPTIONS=%OPTIONS:"=%"
set "COLLECTOR=-XX:+UseParallelGC"
set "HEAP=-Xms1g -Xmn640m"
set "BOTH=AggressiveHeap VMOptionsFile XX:Flags @"
for %%w in (%BOTH% +UseSerialGC +UseParallelGC +UseG1GC +UseZGC +UseShenandoahGC +UseEpsilonGC) do call :clear_if_given %%w COLLECTOR
for %%w in (%BOTH% -Xmn -Xms -Xmx HeapSize NewSize OldSize NewRatio MaxRAM RAMPercentage RAMFraction) do call :clear_if_given %%w HEAP
endlocal & set "COLLECTOR=%COLLECTOR%" & set "HEAP=%HEAP%"
rem The old generation would grow with the garbage; see GarbageLimit.java.
if defined COLLECTOR if defined HEAP set "HEAP=%HEAP% -Dlockstep.limitGarbage=true"
rem The build ends before the optimizing compiler pays off.
set "MAVEN_OPTS=-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m %MAVEN_OPTS%"
rem .mvn\jvm.config names a collector, and the JVM rejects two.
if not defined COLLECTOR set "MAVEN_OPTS=-XX:-UseParallelGC %MAVEN_OPTS%"
if not exist "%HERE%pom.xml" (
  set "CLASSPATH=%HERE%..\lib\lockstep.jar"
  if exist "%HERE%..\lib\lockstep.jar" goto start
  echo lockstep: lib\lockstep.jar is missing: extract the complete zip and run bin\lockstep from there>&2
  exit /b 2
)
set "STATE=%HERE%target\lockstep"
if not exist "%STATE%" mkdir "%STATE%" 2>nul
if not exist "%STATE%" (
  echo lockstep: this directory needs a build but is not writable: copy it to a writable directory and run it there>&2
  exit /b 2
)
powershell -NoProfile -Command "$s = Get-Item -LiteralPath $env:STATE\libraries -ErrorAction SilentlyContinue; $n = Get-ChildItem $env:HERE\pom.xml, $env:HERE\*\pom.xml, $env:HERE\*\src\main, $env:HERE\*\*\pom.xml, $env:HERE\*\*\src\main, $env:HERE\experiments\hosts\*\pom.xml, $env:HERE\experiments\hosts\*\src\main, $env:HERE\experiments\bugs\*\pom.xml, $env:HERE\experiments\bugs\*\src\main, $env:HERE\experiments\study\*\pom.xml, $env:HERE\experiments\study\*\src\main, $env:HERE\experiments\tools\*\pom.xml, $env:HERE\experiments\tools\*\src\main, $env:HERE\experiments\distribution\*\pom.xml, $env:HERE\experiments\distribution\*\src\main -Recurse | Where-Object { $s -and $_.LastWriteTime -gt $s.LastWriteTime }; if (!$s -or $n) { exit 1 }"
if errorlevel 1 (
  echo lockstep: building; the first build downloads dependencies and takes a few minutes>&2
  del "%STATE%\libraries" 2>nul
  pushd "%HERE%"
  call mvn -q -pl experiments -am compile dependency:build-classpath -DincludeScope=runtime -DoutputEncoding=UTF-8 "-Dmdep.outputFile=%STATE%\libraries" 1>&2
  if errorlevel 1 (
    popd
    echo lockstep: the build failed: fix the errors above. The build requires Maven, 3.10 or newer, and a JDK, 25 or newer>&2
    exit /b 2
  )
  popd
)
rem cmd reads a file in the console's code page, and this one is UTF-8.
for /f "tokens=2 delims=:." %%p in ('chcp') do set "CODE_PAGE=%%p"
chcp 65001 <nul >nul
for /f "usebackq delims=" %%c in ("%STATE%\libraries") do set "CLASSPATH=%HERE%experiments\target\classes;%%c"
chcp %CODE_PAGE% <nul >nul
:start
rem The name for printed commands. PowerShell passes the full path, whatever the user typed.
set "CALLED=%~0"
if /i "%HERE%"=="%CD%\" set "CALLED=.\lockstep"
for %%f in (lockstep.cmd) do if /i "%%~$PATH:f"=="%HERE%lockstep.cmd" set "CALLED=lockstep"
rem Spark uses the JDK's direct buffers.
set "OPENS=--add-opens=java.base/sun.nio.ch=ALL-UNNAMED --add-opens=java.base/java.nio=ALL-UNNAMED"
rem The optimizing compiler would otherwise take as much CPU time as a short simulation.
set "JIT=-XX:Tier4InvocationThreshold=20000 -XX:Tier4MinInvocationThreshold=2400 -XX:Tier4CompileThreshold=60000 -XX:Tier4BackEdgeThreshold=160000"
set "JIT=%JIT% -XX:FreqInlineSize=100 -XX:MaxInlineLevel=6 -XX:InlineSmallCode=1200 -XX:LoopUnrollLimit=0 -XX:LoopOptsCount=5"
"%JAVA%" -XX:+IgnoreUnrecognizedVMOptions %JIT% --enable-native-access=ALL-UNNAMED -Dsun.misc.unsafe.memory.access=allow %OPENS% %COLLECTOR% %HEAP% %LOCKSTEP_JAVA_OPTS% "-Dlockstep.command=%CALLED%" dev.lockstep.cli.Lockstep %*
exit /b %ERRORLEVEL%

rem Clears the variable named by the second argument if the user's options contain the first.
:clear_if_given
call set "OTHERS=%%OPTIONS:%1=%%"
if not "%OTHERS%"=="%OPTIONS%" set "%2="
exit /b 0
