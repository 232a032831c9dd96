<?xml version="1.0" encoding="UTF-8"?>
<!--
  Builds the Maven repository of the zip from the files that the other modules have packaged.

  A snapshot gets a version of its own, such as 0.1.0-snapshot-1a2b3c4d5e6f, from a hash of those files. Under the version 0.1.0-SNAPSHOT,
  Maven would prefer whichever build it had cached or installed before. The deploy plugin cannot do this, and its snapshots contain
  the time of the build, which is not reproducible.
-->
<project name="repository" default="repository">

  <property name="flat" location="${project.build.directory}/libraries"/>
  <property name="repository" location="${project.build.directory}/repository"/>
  <property name="group" location="${repository}/dev/lockstep"/>

  <!-- Copies the jars of one classifier, which are next to the jars on the class path. -->
  <macrodef name="copy-jars">
    <attribute name="suffix"/>
    <sequential>
      <local name="jars"/>
      <pathconvert property="jars">
        <restrict>
          <path refid="maven.runtime.classpath"/>
          <name name="*-${project.version}.jar"/>
        </restrict>
        <globmapper from="*.jar" to="*@{suffix}.jar"/>
      </pathconvert>
      <copy todir="${flat}" flatten="true">
        <path path="${jars}"/>
      </copy>
    </sequential>
  </macrodef>

  <target name="libraries">
    <delete dir="${flat}"/>
    <copy-jars suffix=""/>
    <unzip dest="${flat}">
      <fileset dir="${flat}" includes="*.jar"/>
      <patternset includes="META-INF/maven/dev.lockstep/*/pom.xml"/>
      <regexpmapper from="([^/]+)/pom\.xml$" to="\1-${project.version}.pom" handledirsep="true"/>
    </unzip>
    <copy file="${basedir}/../../pom.xml" tofile="${flat}/lockstep-${project.version}.pom"/>
    <copy file="${basedir}/parent/pom.xml" tofile="${flat}/lockstep-parent-${project.version}.pom"/>
    <copy file="${basedir}/bom/pom.xml" tofile="${flat}/lockstep-bom-${project.version}.pom"/>
    <copy-jars suffix="-sources"/>
  </target>

  <target name="javadoc" unless="${maven.javadoc.skip}">
    <copy-jars suffix="-javadoc"/>
  </target>

  <target name="version" depends="libraries, javadoc">
    <checksum algorithm="SHA-256" totalproperty="hash">
      <fileset dir="${flat}"/>
    </checksum>
    <loadresource property="version">
      <string value="${project.version} ${hash}"/>
      <filterchain>
        <replaceregex pattern="-SNAPSHOT (.{12}).*" replace="-snapshot-\1"/>
        <replaceregex pattern=" .*" replace=""/>
      </filterchain>
    </loadresource>
  </target>

  <target name="repository" depends="version">
    <delete dir="${repository}"/>
    <copy todir="${group}">
      <fileset dir="${flat}" includes="*.jar *.pom"/>
      <regexpmapper from="^(.+)-\Q${project.version}\E(.+)$" to="\1/${version}/\1-${version}\2"/>
    </copy>
    <replace dir="${group}" includes="**/*.pom" encoding="UTF-8"
             token="&lt;version&gt;${project.version}&lt;" value="&lt;version&gt;${version}&lt;"/>
    <!-- Reduces each POM to the metadata of its artifact. lockstep init reads the version from there. -->
    <copy todir="${group}" encoding="UTF-8">
      <fileset dir="${group}" includes="**/*.pom"/>
      <regexpmapper from="^([^/]+)/" to="\1/maven-metadata.xml" handledirsep="true"/>
      <filterchain>
        <tokenfilter>
          <filetokenizer/>
          <replaceregex pattern="(?s)^.*?\n  (&lt;artifactId&gt;\S+).*"
                        replace="&lt;metadata&gt;&lt;groupId&gt;dev.lockstep&lt;/groupId&gt;\1VERSIONING&lt;/metadata&gt;"/>
          <replacestring from="VERSIONING"
                         to="&lt;versioning&gt;&lt;release&gt;${version}&lt;/release&gt;&lt;versions&gt;&lt;version&gt;${version}&lt;/version&gt;&lt;/versions&gt;&lt;/versioning&gt;"/>
        </tokenfilter>
      </filterchain>
    </copy>
    <fileset id="published" dir="${group}" includes="**/*.jar **/*.pom **/*.xml"/>
    <checksum algorithm="MD5" fileext=".md5" pattern="{0}">
      <fileset refid="published"/>
    </checksum>
    <checksum algorithm="SHA-1" fileext=".sha1" pattern="{0}">
      <fileset refid="published"/>
    </checksum>
  </target>
</project>
