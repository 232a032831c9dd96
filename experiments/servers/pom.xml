<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>org.example</groupId>
  <artifactId>servers-in-lockstep</artifactId>
  <version>1.0</version>
  <properties>
    <maven.compiler.source>17</maven.compiler.source>
    <maven.compiler.target>17</maven.compiler.target>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
  </properties>
  <dependencies>
    <!-- Only for compiling. Each scenario selects the release that runs. -->
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka_2.13</artifactId><version>4.1.1</version><scope>provided</scope></dependency>
    <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-server</artifactId><version>3.2.2</version><scope>provided</scope></dependency>
    <dependency><groupId>org.jgroups</groupId><artifactId>jgroups</artifactId><version>5.5.7.Final</version><scope>provided</scope></dependency>
    <dependency><groupId>dev.lockstep</groupId><artifactId>experiments</artifactId><version>0.1.0-SNAPSHOT</version><scope>provided</scope></dependency>
  </dependencies>
</project>
