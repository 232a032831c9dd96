<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.lockstep</groupId>
    <artifactId>lockstep-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>distribution/parent/pom.xml</relativePath>
  </parent>

  <artifactId>experiments</artifactId>
  <name>Lockstep experiments</name>
  <description>The built-in experiments. This artifact also brings the command line and every other module.</description>

  <properties>
    <laws.phase>none</laws.phase>
    <!-- Every module that is still to be built waits for this one. -->
    <test.forks>2</test.forks>
    <!-- Even its slow tests run mostly cold code, and need a fifth less CPU time without the optimizing compiler. -->
    <test.jit>-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m</test.jit>
    <!-- See test.onlyProgram. -->
    <skipTests>false</skipTests>
    <exec.mainClass>dev.lockstep.cli.Lockstep</exec.mainClass>

    <!-- On Ctrl-C, Maven exits before an exec:exec process has finished printing. -->
    <exec.inheritIo>true</exec.inheritIo>

    <!-- A third-party protocol: exec:java -Dprotocol.jar=/path/to/theirs.jar. The default adds nothing. -->
    <protocol.jar>${project.build.outputDirectory}</protocol.jar>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.lockstep</groupId>
      <artifactId>cli</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.lockstep</groupId>
      <artifactId>property-tests</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.commons</groupId>
      <artifactId>commons-math3</artifactId>
    </dependency>
    <dependency>
      <!-- Needed only for property tests. Users who write them supply it. -->
      <groupId>net.jqwik</groupId>
      <artifactId>jqwik-api</artifactId>
      <scope>provided</scope>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>com.networknt</groupId>
      <artifactId>json-schema-validator</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.lockstep</groupId>
      <artifactId>sim-kernel</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.lockstep</groupId>
      <artifactId>run</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.lockstep</groupId>
      <artifactId>cli</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <configuration>
          <java>
            <!-- Also the example projects, which are not modules. -->
            <includes>
              <include>src/main/java/**/*.java</include>
              <include>src/test/java/**/*.java</include>
              <include>examples/**/*.java</include>
            </includes>
          </java>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <configuration>
          <additionalClasspathElements>
            <additionalClasspathElement>${protocol.jar}</additionalClasspathElement>
          </additionalClasspathElements>
        </configuration>
        <executions>
          <execution>
            <!-- A plain exec:java or exec:exec runs here. exec:exec@test-program runs in acceptance instead. -->
            <id>default-cli</id>
            <configuration>
              <skip>false</skip>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- Installs the Jupyter kernel, and executes the notebooks unless notebooks.skip is set: see notebooks/README.md. -->
      <id>notebooks</id>
      <properties>
        <jupyter.directory>${maven.multiModuleProjectDirectory}/target/jupyter</jupyter.directory>
        <jupyter.install>apt-get install -y --no-install-recommends jupyter-nbconvert python3-nbclient jupyter-client</jupyter.install>
        <notebooks>notebooks/*.ipynb</notebooks>
        <notebooks.format>html</notebooks.format>
        <notebooks.skip>false</notebooks.skip>
        <jupyter.kernel>${jupyter.directory}/kernels/lockstep</jupyter.kernel>
      </properties>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-dependency-plugin</artifactId>
            <executions>
              <execution>
                <id>java-kernel</id>
                <phase>compile</phase>
                <goals>
                  <goal>copy</goal>
                </goals>
                <configuration>
                  <artifactItems>
                    <artifactItem>
                      <groupId>io.github.padreati</groupId>
                      <artifactId>rapaio-jupyter-kernel</artifactId>
                      <version>${rapaio-jupyter-kernel.version}</version>
                      <destFileName>kernel.jar</destFileName>
                    </artifactItem>
                  </artifactItems>
                  <outputDirectory>${jupyter.kernel}</outputDirectory>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-antrun-plugin</artifactId>
            <executions>
              <execution>
                <id>kernel-specification</id>
                <phase>compile</phase>
                <goals>
                  <goal>run</goal>
                </goals>
                <configuration>
                  <target>
                    <condition property="tools.are.there">
                      <or>
                        <istrue value="${notebooks.skip}"/>
                        <available file="jupyter-nbconvert" filepath="${env.PATH}"/>
                      </or>
                    </condition>
                    <fail unless="tools.are.there" message="Jupyter is not installed. On Debian: ${jupyter.install}"/>
                    <!-- A patched class of the Jupyter kernel, which shadows the one in its jar. -->
                    <javac srcdir="${maven.multiModuleProjectDirectory}/notebooks/kernel" destdir="${jupyter.kernel}" release="${maven.compiler.release}" includeantruntime="false"/>
                    <!-- Interrupt by signal, which ends the kernel visibly. An interrupt message leaves it responding but unable to run cells. -->
                    <!-- The kernel logs only warnings and errors. -->
                    <echo file="${jupyter.kernel}/logging.properties">handlers = java.util.logging.ConsoleHandler
.level = WARNING
</echo>
                    <pathconvert property="class.path" dirsep="/">
                      <path location="${jupyter.kernel}"/>
                      <path location="${jupyter.kernel}/kernel.jar"/>
                      <path refid="maven.runtime.classpath"/>
                    </pathconvert>
                    <echo file="${jupyter.kernel}/kernel.json">{
  "display_name": "Java with Lockstep",
  "language": "java",
  "argv": [
    "${java.home}/bin/java", "-Djava.awt.headless=true", "--enable-native-access=ALL-UNNAMED", "-Dsun.misc.unsafe.memory.access=allow",
    "-cp", "${class.path}",
    "org.rapaio.jupyter.kernel.MainApp", "{connection_file}"
  ],
  "interrupt_mode": "signal"
}
</echo>
                    <echo>The kernel is ready in ${jupyter.directory}.</echo>
                  </target>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>execute-notebooks</id>
                <phase>compile</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <skip>${notebooks.skip}</skip>
                  <executable>jupyter-nbconvert</executable>
                  <commandlineArgs>--to ${notebooks.format} --execute --ExecutePreprocessor.timeout=1800 --output-dir=target/notebooks ${notebooks}</commandlineArgs>
                  <workingDirectory>${maven.multiModuleProjectDirectory}</workingDirectory>
                  <environmentVariables>
                    <JUPYTER_PATH>${jupyter.directory}</JUPYTER_PATH>
                  </environmentVariables>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
