<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>org.example</groupId>
  <artifactId>spring-boot-in-lockstep</artifactId>
  <version>1.0</version>
  <properties>
    <lockstep.version>0.1.0-SNAPSHOT</lockstep.version>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
  </properties>
  <dependencies>
    <!-- Only for compiling. The scenario selects the release that runs. -->
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-web</artifactId>
      <version>4.2.1</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>dev.lockstep</groupId>
      <artifactId>server</artifactId>
      <version>${lockstep.version}</version>
      <scope>provided</scope>
    </dependency>
  </dependencies>
</project>
