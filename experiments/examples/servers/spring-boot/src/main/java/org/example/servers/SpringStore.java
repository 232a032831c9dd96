package org.example.servers;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/** A store with one file for each key. It does not sync, so it survives only the end of its process. */
@SpringBootApplication
public class SpringStore {

    public static void main(String[] arguments) {
        SpringApplication.run(SpringStore.class, arguments);
    }

    @RestController
    static class Values {

        @GetMapping("/{key}")
        synchronized String get(@PathVariable("key") String key) throws IOException {
            Path file = Path.of(key + ".value");
            return Files.exists(file) ? Files.readString(file) : null;
        }

        @PutMapping("/{key}")
        synchronized void put(@PathVariable("key") String key, @RequestBody String value) throws IOException {
            Path next = Files.writeString(Path.of("next"), value);
            Files.move(next, Path.of(key + ".value"), StandardCopyOption.ATOMIC_MOVE);
        }
    }
}
