package dev.lockstep.history;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DuckDbLibraryTest {

    @ParameterizedTest
    @CsvSource({"Windows 11, amd64, windows_amd64", "Linux, aarch64, linux_arm64", "Mac OS X, x86_64, osx_universal"})
    void aPlatformIsNamedAsInTheDriversJar(String system, String architecture, String name) {
        assertThat(DuckDbLibrary.platform(system, architecture)).isEqualTo(name);
    }
}
