package dev.lockstep.cli.init;

import com.google.common.collect.ImmutableList;

/** What a new project contains: the value of {@code --template}. */
enum ProjectKind {
    EXPERIMENT(
            "experiment",
            ImmutableList.of(
                    "README.md",
                    "scenario.yaml",
                    ".gitignore",
                    "src/main/java/@PACKAGE_PATH@/LatencyExperiment.java",
                    "src/test/java/@PACKAGE_PATH@/LinearizabilityTest.java",
                    "src/test/resources/junit-platform.properties")),
    PROTOCOL(
            "protocol",
            ImmutableList.of(
                    "README.md",
                    "scenario.yaml",
                    ".gitignore",
                    "src/main/java/@PACKAGE_PATH@/QuorumRegister.java",
                    "src/main/java/@PACKAGE_PATH@/LatencyExperiment.java",
                    "src/main/resources/META-INF/services/dev.lockstep.protocol.Protocol",
                    "src/test/java/@PACKAGE_PATH@/QuorumRegisterTest.java",
                    "src/test/java/@PACKAGE_PATH@/LinearizabilityTest.java",
                    "src/test/resources/junit-platform.properties")),
    REPLICATED_LOG(
            "replicated-log",
            ImmutableList.of(
                    "README.md",
                    "scenario.yaml",
                    ".gitignore",
                    "src/main/java/@PACKAGE_PATH@/Replica.java",
                    "src/main/java/@PACKAGE_PATH@/MultiPaxos.java",
                    "src/main/java/@PACKAGE_PATH@/LatencyExperiment.java",
                    "src/main/resources/META-INF/services/dev.lockstep.protocol.Protocol",
                    "src/test/java/@PACKAGE_PATH@/MultiPaxosTest.java",
                    "src/test/java/@PACKAGE_PATH@/ReplicaTest.java",
                    "src/test/java/@PACKAGE_PATH@/LinearizabilityTest.java",
                    "src/test/resources/junit-platform.properties")),
    BFT(
            "bft",
            ImmutableList.of(
                    "README.md",
                    "scenario.yaml",
                    "sweep.yaml",
                    "hotstuff-paper.yaml",
                    ".gitignore",
                    "src/main/java/@PACKAGE_PATH@/Replica.java",
                    "src/main/java/@PACKAGE_PATH@/Messages.java",
                    "src/main/java/@PACKAGE_PATH@/Inbox.java",
                    "src/main/java/@PACKAGE_PATH@/Round.java",
                    "src/main/java/@PACKAGE_PATH@/Chain.java",
                    "src/main/java/@PACKAGE_PATH@/Tendermint.java",
                    "src/main/java/@PACKAGE_PATH@/SplitProposal.java",
                    "src/main/java/@PACKAGE_PATH@/hotstuff/HotStuff.java",
                    "src/main/java/@PACKAGE_PATH@/hotstuff/HotStuffReplica.java",
                    "src/main/java/@PACKAGE_PATH@/hotstuff/HotStuffMessages.java",
                    "src/main/java/@PACKAGE_PATH@/hotstuff/BlockTree.java",
                    "src/main/java/@PACKAGE_PATH@/hotstuff/Pacemaker.java",
                    "src/main/java/@PACKAGE_PATH@/hotstuff/StaleParent.java",
                    "src/main/java/@PACKAGE_PATH@/NormalCase.java",
                    "src/main/java/@PACKAGE_PATH@/LatencyExperiment.java",
                    "src/main/resources/META-INF/services/dev.lockstep.protocol.Protocol",
                    "src/test/java/@PACKAGE_PATH@/TendermintTest.java",
                    "src/test/java/@PACKAGE_PATH@/ReplicaTest.java",
                    "src/test/java/@PACKAGE_PATH@/hotstuff/HotStuffTest.java",
                    "src/test/java/@PACKAGE_PATH@/hotstuff/HotStuffReplicaTest.java",
                    "src/test/java/@PACKAGE_PATH@/hotstuff/HotStuffLoadTest.java",
                    "src/test/java/@PACKAGE_PATH@/ByzantineTest.java",
                    "src/test/java/@PACKAGE_PATH@/NormalCaseTest.java",
                    "src/test/resources/junit-platform.properties")),
    SERVER(
            "server",
            ImmutableList.of(
                    "README.md",
                    "scenario.yaml",
                    ".gitignore",
                    "src/main/java/@PACKAGE_PATH@/KeyValueServer.java",
                    "src/main/java/@PACKAGE_PATH@/KeyValueClient.java",
                    "src/test/java/@PACKAGE_PATH@/ScenarioTest.java")),
    APPLICATION(
            "application",
            ImmutableList.of(
                    "README.md",
                    "scenario.yaml",
                    ".gitignore",
                    "src/main/java/@PACKAGE_PATH@/Worker.java",
                    "src/main/java/@PACKAGE_PATH@/Store.java",
                    "src/test/java/@PACKAGE_PATH@/LockTest.java"));

    /**
     * The files common to both build tools. Each template is named after its file, without any leading dot and with
     * {@code .template} appended. A template in the directory named after the kind overrides the shared one.
     */
    final ImmutableList<String> files;

    private final String word;

    ProjectKind(String word, ImmutableList<String> files) {
        this.word = word;
        this.files = files;
    }

    /** Returns whether the project simulates a protocol, and so has an experiment and a jqwik property. */
    boolean simulatesProtocol() {
        return this != SERVER && this != APPLICATION;
    }

    /** Returns what messages call such a project. */
    String noun() {
        return this == BFT ? "BFT protocol" : word.replace('-', ' ');
    }

    @Override
    public String toString() {
        return word;
    }
}
