<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.lockstep</groupId>
    <artifactId>lockstep-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../experiments/distribution/parent/pom.xml</relativePath>
  </parent>

  <artifactId>application</artifactId>
  <name>Lockstep application events</name>
  <description>Events and assertions for production code, which do nothing outside Lockstep.</description>

  <properties>
    <!-- Applications ship this jar, so it imposes neither a recent JDK nor a library on them. -->
    <maven.compiler.release>8</maven.compiler.release>
    <!-- The rules for code inside a simulation do not apply: any thread of any program calls this code. -->
    <laws.phase>none</laws.phase>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
      <scope>provided</scope>
    </dependency>
  </dependencies>
</project>
