package dev.lockstep.cli.shared;

import dev.lockstep.node.RuntimeRevision;
import dev.lockstep.store.LockstepVersion;
import picocli.CommandLine.IVersionProvider;

/** Provides the output of {@code --version}. */
public final class VersionText implements IVersionProvider {

    @Override
    public String[] getVersion() {
        return new String[] {
            "lockstep " + LockstepVersion.current() + " on JDK " + System.getProperty("java.runtime.version") + " of "
                    + System.getProperty("java.vendor") + " (release " + RuntimeRevision.LATEST + ")"
        };
    }
}
