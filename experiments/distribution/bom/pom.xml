<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.lockstep</groupId>
    <artifactId>lockstep</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../../pom.xml</relativePath>
  </parent>

  <artifactId>lockstep-bom</artifactId>
  <packaging>pom</packaging>
  <name>Lockstep BOM</name>
  <!-- The versions are inherited from the dependencyManagement of the parent. -->
  <description>Versions of the modules of Lockstep, and of the test libraries JUnit, jqwik and AssertJ.</description>
</project>
