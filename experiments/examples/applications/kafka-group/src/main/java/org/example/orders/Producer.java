package org.example.orders;

import dev.lockstep.application.Events;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/** Sends 40 orders, and exits. After a restart, it sends the same orders again. */
public final class Producer {
    private static final int ORDERS = 40;

    private Producer() {}

    /** Takes the brokers' addresses. */
    public static void main(String[] arguments) throws InterruptedException {
        Map<String, Object> settings = Map.of("bootstrap.servers", arguments[0], "enable.metrics.push", false);
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            for (int order = 0; order < ORDERS; order++) {
                String id = Integer.toString(order);
                try {
                    producer.send(new ProducerRecord<>("orders", id, id)).get();
                    Events.emit("sent", "id", id);
                } catch (ExecutionException e) {
                    System.err.println("order " + id + " may not have been stored: " + e.getCause());
                }
            }
        }
    }
}
