package dev.lockstep.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.host.TestHost.Kind;
import dev.lockstep.hosting.Codec;
import dev.lockstep.hosting.EncodedMessage;
import dev.lockstep.hosting.Guest;
import dev.lockstep.hosting.Hosting;
import dev.lockstep.hosting.Services;
import dev.lockstep.kernel.Probe.Noted;
import dev.lockstep.kernel.Probe.Text;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.Timeout;

/** The guarantees that every host gives to a guest. */
@Timeout(120)
class HostingTest extends HostContractFixture {

    private static final Guest IGNORES_MESSAGES = (from, message) -> {};

    private final Codec<StringBuilder> textCodec = new Codec<>() {
        @Override
        public byte[] encode(StringBuilder message) {
            return message.toString().getBytes(StandardCharsets.UTF_8);
        }

        @Override
        public StringBuilder decode(byte[] bytes) {
            return new StringBuilder(new String(bytes, StandardCharsets.UTF_8));
        }
    };

    private void hostGuest(Function<Services, Guest> factory) {
        stage.add(context -> Hosting.node(factory), SLOW_DISK);
    }

    /** Hosts a guest that runs the action at startup and ignores all messages. */
    private void host(Consumer<Services> beginning) {
        hostGuest(services -> {
            beginning.accept(services);
            return IGNORES_MESSAGES;
        });
    }

    private static void note(Services services, Object what) {
        services.emit(new Noted(String.valueOf(what)));
    }

    private static void after(Services services, long ticks, Runnable task) {
        var _ = services.executor().schedule(task, ticks * TICK_NANOS, TimeUnit.NANOSECONDS);
    }

    @OnEachHost
    void tasksRunOneAfterAnotherWhenTheCurrentOneIsOver(Kind kind) {
        open(kind);
        host(services -> {
            services.executor().execute(() -> {
                services.executor().execute(() -> note(services, "end"));
                note(services, "first");
            });
            services.executor().execute(() -> note(services, "second"));
            note(services, "begin");
        });

        assertThat(play()).containsExactly("0 begin", "0 first", "0 second", "0 end");
    }

    @OnEachHost
    void whatATaskSendsLeavesBeforeTheNextOneBegins(Kind kind) {
        open(kind);
        host(services -> {
            services.executor().execute(() -> services.send(1, Text.of("sent first")));
            services.executor().execute(() -> {
                flush(services);
                services.send(1, Text.of("end"));
            });
        });
        add(new Listener());

        assertThat(play()).containsExactly("1 sent first", "1 end");
    }

    @OnEachHost
    void laterTasksRunInTheOrderOfTheirTimesUnlessTheyAreCancelled(Kind kind) {
        open(kind);
        host(services -> {
            ScheduledExecutorService executor = services.executor();
            long begin = services.nanoTime();
            after(services, 6, () -> note(services, "end"));
            after(services, 4, () -> note(services, services.nanoTime() - begin >= 4 * TICK_NANOS));
            ScheduledFuture<?> never =
                    executor.schedule(() -> note(services, "never"), TICK_NANOS, TimeUnit.NANOSECONDS);
            after(services, 2, () -> note(services, "two"));
            note(services, never.cancel(false) + " " + never.isCancelled());
        });

        assertThat(play()).containsExactly("0 true true", "0 two", "0 true", "0 end");
    }

    @OnEachHost
    void aRepeatedTaskEndsWhenItIsCancelled(Kind kind) {
        open(kind);
        host(services -> {
            AtomicReference<ScheduledFuture<?>> repeated = new AtomicReference<>();
            List<String> runs = new ArrayList<>();
            repeated.set(services.executor()
                    .scheduleAtFixedRate(
                            () -> {
                                runs.add("run");
                                if (runs.size() == 3) {
                                    repeated.get().cancel(false);
                                    after(services, 5, () -> {
                                        note(services, runs.size());
                                        note(services, "end");
                                    });
                                }
                            },
                            0,
                            TICK_NANOS,
                            TimeUnit.NANOSECONDS));
        });

        assertThat(play()).containsExactly("0 3", "0 end");
    }

    @OnEachHost
    void anExecutorThatIsShutDownTakesNothingMore(Kind kind) {
        open(kind);
        host(services -> {
            after(services, 1, () -> {
                note(services, services.executor().isTerminated());
                note(services, "end");
            });
            services.executor().shutdown();
            note(services, services.executor().isTerminated());
            assertThatThrownBy(() -> services.executor().execute(() -> {}))
                    .isInstanceOf(RejectedExecutionException.class);
        });

        assertThat(play()).containsExactly("0 false", "0 true", "0 end");
    }

    @OnEachHost
    void whatATaskThrowsIsToldToWhoeverWantsToKnow(Kind kind) {
        open(kind);
        host(services -> {
            services.onFailedTask(failure -> {
                note(services, failure.getMessage());
                note(services, "end");
            });
            var _ = services.executor().submit(() -> {
                throw new IOException("swallowed by the future otherwise");
            });
        });

        assertThat(play()).containsExactly("0 swallowed by the future otherwise", "0 end");
    }

    @OnEachHost
    void aFutureThatIsFollowedEndsInATaskOfTheNode(Kind kind) {
        open(kind);
        host(services -> {
            CompletableFuture<String> foreign = new CompletableFuture<>();
            CompletableFuture<String> followed = services.follow(foreign);
            var _ = followed.thenAcceptAsync(value -> note(services, value)).thenRun(() -> note(services, "end"));
            foreign.complete("value");
            note(services, followed.isDone());
        });

        assertThat(play()).containsExactly("0 false", "0 value", "0 end");
    }

    @OnEachHost
    void futuresTimeOutInTheTimeOfTheNode(Kind kind) {
        open(kind);
        host(services -> {
            CompletableFuture<String> never = services.future();
            var _ = never.orTimeout(1, TimeUnit.MILLISECONDS).exceptionally(failure -> {
                note(services, failure instanceof TimeoutException);
                note(services, "end");
                return "";
            });
            assertThatThrownBy(never::join).hasMessageContaining("would deadlock");
        });

        assertThat(play()).containsExactly("0 true", "0 end");
    }

    @OnEachHost
    void eachReceiverHasACopyOfItsOwnAndTheSenderKeepsIts(Kind kind) {
        open(kind);
        host(services -> {
            StringBuilder text = new StringBuilder("text");
            EncodedMessage<StringBuilder> message = new EncodedMessage<>(text, textCodec);
            text.append(" changed by the sender");
            services.send(1, message);
            services.send(1, message);
            services.send(1, new EncodedMessage<>(new StringBuilder("end"), textCodec));
        });
        hostGuest(services -> (from, message) -> {
            StringBuilder copy = (StringBuilder) ((EncodedMessage<?>) message).copy();
            note(services, copy);
            copy.append(" changed by a receiver");
        });

        assertThat(play()).containsExactly("1 text", "1 text", "1 end");
    }

    @OnEachHost
    void filesAndLogSurviveACrashAsFarAsTheyWereFlushed(Kind kind) {
        open(kind);
        host(services -> {
            try {
                if (services.disk().files().isEmpty()) {
                    services.disk().write("kept", new byte[] {1});
                    services.disk().write("deleted", new byte[] {2});
                    services.disk().append(new byte[] {3});
                    services.disk().append(new byte[] {4});
                    services.disk().delete("deleted");
                    services.disk().truncateBefore(1);
                    services.disk().flush();
                    services.disk().write("lost", new byte[] {5});
                    services.disk().delete("kept");
                    services.disk().truncateFrom(1);
                    services.executor().execute(() -> note(services, "crash and restart"));
                } else {
                    note(
                            services,
                            services.disk().files() + " " + services.disk().first() + " "
                                    + services.disk().read(1)[0]);
                    note(services, "end");
                }
            } catch (IOException e) {
                throw new AssertionError(e);
            }
        });

        assertThat(play()).contains("0 [kept] 1 4").doesNotContain("0 []");
    }

    @OnEachHost
    void aDiskWithErrorsRefusesWritesAndKeepsWhatItHas(Kind kind) {
        open(kind);
        when("0 written", host -> {
            host.setDiskFailing(0, true);
            host.input(0, Text.of("fails"));
        });
        when("0 refused", host -> {
            host.setDiskFailing(0, false);
            host.input(0, Text.of("works"));
        });
        hostGuest(services -> {
            write(services);
            note(services, "written");
            return (from, message) -> {
                if (message.equals(Text.of("fails"))) {
                    assertThatThrownBy(() -> services.disk().append(new byte[1]))
                            .isInstanceOf(IOException.class);
                    assertThatThrownBy(() -> services.disk().flush()).isInstanceOf(IOException.class);
                    note(services, "refused");
                } else {
                    write(services);
                    note(services, services.disk().end());
                    note(services, "end");
                }
            };
        });

        assertThat(play()).containsExactly("0 written", "0 refused", "0 2", "0 end");
    }

    @OnEachHost
    void whatIsToldOfWritesWaitsForTheFlush(Kind kind) {
        open(kind);
        host(services -> {
            services.emitWhenDurable(new Noted("nothing written"));
            write(services);
            services.emitWhenDurable(new Noted("durable"));
            services.executor().execute(() -> {
                note(services, "not yet");
                flush(services);
                note(services, "flushing");
                services.executor().execute(() -> {
                    write(services);
                    services.emitWhenDurable(new Noted("never flushed"));
                    note(services, "end");
                });
            });
        });

        assertThat(play()).containsExactly("0 nothing written", "0 not yet", "0 flushing", "0 durable", "0 end");
    }

    @OnEachHost
    void theClockFollowsThatOfTheNodeAndDoesNotBeginAtZero(Kind kind) {
        open(kind);
        at(0, host -> host.stepClock(0, Duration.ofDays(400).toNanos()));
        host(services -> after(services, 1, () -> {
            note(services, services.clock().instant().isAfter(Services.BEGINNING.plus(Duration.ofDays(400))));
            note(
                    services,
                    services.clock().millis() >= services.clock().instant().toEpochMilli());
            note(services, "end");
        }));

        assertThat(play()).containsExactly("0 true", "0 true", "0 end");
    }

    @OnEachHost
    void generatorsRepeatWithTheSeedAndDifferByPurpose(Kind kind) {
        open(kind);
        host(services -> {
            Random elections = services.random("elections");
            note(services, elections.nextInt(1000) + " " + elections.nextInt(1000));
            note(services, services.random("elections").nextInt(1000));
            note(services, services.random("other").nextInt(1000));
            note(services, "end");
        });

        assertThat(play()).containsExactly("0 406 796", "0 406", "0 602", "0 end");
    }

    @OnEachHost
    void servicesOutsideOfCallbacksSayWhatIsWrong(Kind kind) {
        open(kind);
        AtomicReference<Services> kept = new AtomicReference<>();
        host(services -> {
            kept.set(services);
            note(services, "end");
        });
        play();

        assertThatThrownBy(() -> kept.get().clock().millis())
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("the clock of node 0 was used outside its callbacks");
    }

    private static void write(Services services) {
        try {
            services.disk().append(new byte[1]);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private static void flush(Services services) {
        try {
            services.disk().flush();
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }
}
