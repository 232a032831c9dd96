package org.example.guests;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs each of the {@link SocketCases} on the real loopback interface and in the simulation. */
@EnabledOnOs(OS.LINUX)
@Timeout(60)
class SocketComparisonTest {
    static final class RunsCase extends Script {
        private final String className;
        private final String name;

        RunsCase(String className, String name) {
            this.className = className;
            this.name = name;
        }

        @Override
        void run() throws Exception {
            SocketCases.run(className, name).forEach(this::say);
        }
    }

    static List<Arguments> cases() {
        return Stream.of(TcpCases.class, UdpCases.class)
                .flatMap(type -> Arrays.stream(type.getDeclaredMethods()))
                .filter(method -> Modifier.isPublic(method.getModifiers()))
                .sorted(Comparator.comparing(Method::getName))
                .map(method -> Arguments.of(method.getDeclaringClass().getName(), method.getName()))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("cases")
    void simulatedSocketsBehaveLikeRealOnes(String className, String name) throws Exception {
        assertThat(Stage.run(RunsCase.class, className, name).said)
                .as(name)
                .isNotEmpty()
                .isEqualTo(SocketCases.run(className, name));
    }
}
