package dev.lockstep.spark;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.sweep.RunPlaces;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SparkInstallationTest {

    @Test
    void everyBuildKnowsSparkMasters() {
        assertThat(RunPlaces.of("local[*]")).isInstanceOf(SparkPlaces.class);
    }

    @Test
    void aMissingInstallationNamesTheVariable(@TempDir Path empty) {
        assertThatThrownBy(() -> SparkInstallation.find(null))
                .isInstanceOf(InvalidInputException.class)
                .hasMessageContaining("set SPARK_HOME");
        assertThatThrownBy(() -> SparkInstallation.find(empty.toString()))
                .isInstanceOf(InvalidInputException.class)
                .hasMessageStartingWith("SPARK_HOME=" + empty + " must be an Apache Spark installation");
    }
}
