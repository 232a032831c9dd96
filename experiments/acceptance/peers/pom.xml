<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.lockstep</groupId>
    <artifactId>lockstep-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../distribution/parent/pom.xml</relativePath>
  </parent>

  <artifactId>peers</artifactId>
  <name>Lockstep peer benchmark</name>
  <description>Compares the CPU cost of simulating Raft with Kafka's simulation and a lower bound, and a replica's memory with MicroRaft. Built only with the bench profile.</description>

  <properties>
    <laws.phase>none</laws.phase>
    <maven.install.skip>true</maven.install.skip>
    <maven.deploy.skip>true</maven.deploy.skip>
    <microraft.version>0.9</microraft.version>
    <!-- full or quick -->
    <bench.mode>full</bench.mode>
    <!-- For every side. The JIT compiler keeps its defaults, because the launcher's settings are tuned for Lockstep. -->
    <bench.jvm>-XX:+UseParallelGC -Xms1g -XX:NewSize=640m</bench.jvm>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.lockstep</groupId>
      <artifactId>scenarios</artifactId>
    </dependency>
    <dependency>
      <groupId>com.esotericsoftware.kryo</groupId>
      <artifactId>kryo5</artifactId>
    </dependency>
    <dependency>
      <groupId>io.microraft</groupId>
      <artifactId>microraft</artifactId>
      <version>${microraft.version}</version>
      <!-- It needs only SLF4J, which the profile adds. -->
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>peers</id>
            <configuration>
              <skip>false</skip>
              <executable>${java.home}/bin/java</executable>
              <classpathScope>test</classpathScope>
              <commandlineArgs>${bench.jvm} -Dslf4j.internal.verbosity=ERROR -cp %classpath dev.lockstep.peers.PeerBenchmark ${bench.mode}</commandlineArgs>
            </configuration>
          </execution>
          <execution>
            <id>memory</id>
            <configuration>
              <skip>false</skip>
              <executable>${java.home}/bin/java</executable>
              <classpathScope>test</classpathScope>
              <!-- With these options, a full collection leaves no garbage. -->
              <commandlineArgs>-XX:+UseSerialGC -XX:MarkSweepDeadRatio=0 -Xmx1g -Dslf4j.internal.verbosity=ERROR -cp %classpath dev.lockstep.peers.MemoryBenchmark</commandlineArgs>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- IDEs import this module even without the profile, and would download these libraries. -->
    <profile>
      <id>bench</id>
      <dependencies>
        <!-- Kafka's simulation is in its test jars. It is called by reflection, and uses JUnit's assertions and Mockito. -->
        <dependency>
          <groupId>org.apache.kafka</groupId>
          <artifactId>kafka-raft</artifactId>
          <version>${kafka.version}</version>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>org.apache.kafka</groupId>
          <artifactId>kafka-raft</artifactId>
          <version>${kafka.version}</version>
          <classifier>test</classifier>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>org.apache.kafka</groupId>
          <artifactId>kafka-raft</artifactId>
          <version>${kafka.version}</version>
          <classifier>test-fixtures</classifier>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>org.apache.kafka</groupId>
          <artifactId>kafka-clients</artifactId>
          <version>${kafka.version}</version>
          <classifier>test</classifier>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>org.apache.kafka</groupId>
          <artifactId>kafka-clients</artifactId>
          <version>${kafka.version}</version>
          <classifier>test-fixtures</classifier>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>org.mockito</groupId>
          <artifactId>mockito-core</artifactId>
          <version>${mockito.version}</version>
          <scope>test</scope>
        </dependency>
        <dependency>
          <!-- Without a provider, Kafka's logging is off. -->
          <groupId>org.slf4j</groupId>
          <artifactId>slf4j-api</artifactId>
          <version>${slf4j.version}</version>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
