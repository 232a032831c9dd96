package dev.lockstep.cli.init;

import com.google.common.collect.ImmutableList;

/** The build tool of a new project. */
enum BuildTool {
    MAVEN("target", "target/classes", ImmutableList.of("pom.xml", ".mvn/jvm.config")),
    GRADLE("build", "build/classes/java/main", ImmutableList.of("build.gradle", "settings.gradle"));

    final String outputDirectory;
    final String classDirectory;

    /** The build files. The first declares the dependency on Lockstep. */
    final ImmutableList<String> files;

    BuildTool(String outputDirectory, String classDirectory, ImmutableList<String> files) {
        this.outputDirectory = outputDirectory;
        this.classDirectory = classDirectory;
        this.files = files;
    }
}
