package org.example.orders;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.StringDeserializer;

/** A member of a consumer group. If it commits a batch before it has processed it, a crash loses the rest of that batch. */
public final class Consumer {
    private static final int PROCESSING_MILLIS = 500;

    private Consumer() {}

    /** Takes the brokers' addresses, and when to commit a batch: {@code before} or {@code after} processing it. */
    public static void main(String[] arguments) throws InterruptedException {
        boolean commitsFirst = arguments[1].equals("before");
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                arguments[0],
                "enable.metrics.push",
                false,
                "group.id",
                "workers",
                "enable.auto.commit",
                false,
                "auto.offset.reset",
                "earliest",
                "session.timeout.ms",
                6_000,
                "heartbeat.interval.ms",
                1_000);
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("orders"));
            while (true) {
                ConsumerRecords<String, String> batch = consumer.poll(Duration.ofSeconds(1));
                if (commitsFirst && !batch.isEmpty()) {
                    commit(consumer);
                }
                for (ConsumerRecord<String, String> order : batch) {
                    Thread.sleep(PROCESSING_MILLIS);
                    System.out.println("processed order " + order.value());
                }
                if (!commitsFirst && !batch.isEmpty()) {
                    commit(consumer);
                }
            }
        }
    }

    private static void commit(KafkaConsumer<?, ?> consumer) {
        try {
            consumer.commitSync();
        } catch (CommitFailedException | RebalanceInProgressException | TimeoutException e) {
            System.err.println("another member may process the batch again: " + e);
        }
    }
}
