package dev.lockstep.cluster;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.TestTemplate;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * A JUnit test that runs once per seed, with a new {@link TestCluster} as its parameter. {@code @BeforeEach} and
 * {@code @AfterEach} methods can take the same cluster. The test can also start clusters itself; they get the current seed.
 *
 * <p>Each repetition fails if a check of one of its clusters has failed. It then prints the causal trace, the path of a
 * space-time diagram and the command that reruns its seed, and the remaining seeds are skipped.
 *
 * <p>The system properties {@code lockstep.seed} and {@code lockstep.seeds} override the seeds of all such tests.
 */
@Documented
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@Retention(RetentionPolicy.RUNTIME)
@TestTemplate
@ExtendWith(ClusterExtension.class)
public @interface ClusterTest {

    /** The name of the protocol. Without it, the cluster runs {@link #scenario}. */
    String protocol() default "";

    /**
     * A YAML file, or a static method of the test class that returns a {@code Scenario}. Without a {@link #protocol}, the default
     * is the method {@code scenario}.
     */
    String scenario() default "";

    /** The number of replicas; by default that of the scenario, or 5, or the protocol's minimum if that is larger. */
    int nodes() default -1;

    /** The number of clients; by default that of the scenario, or 5. */
    int clients() default -1;

    /** Other fields of the scenario in the syntax of {@code --set}, such as {@code options.reads.mode=LEASE}. */
    String[] set() default {};

    /** The test runs with the seeds from 1 to this number. */
    int seeds() default 10;

    /** Runs only these seeds instead. */
    long[] seed() default {};
}
