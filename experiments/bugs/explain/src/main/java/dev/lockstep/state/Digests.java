package dev.lockstep.state;

import com.google.common.collect.Iterators;
import com.google.common.collect.Sets;
import dev.lockstep.node.Message;
import dev.lockstep.protocol.Operation;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the digests of one run by short names, followed by the commands that they stand for: {@code D3(put k1 "a")}.
 * Equal digests have equal names. The commands are known from any message that has both a digest and its content.
 */
public final class Digests {

    /** A smaller number in a field named like a digest is a count or a placeholder. */
    private static final long MIN_MAGNITUDE = 1L << 32;

    private static final Pattern DIGEST_NAME = Pattern.compile("(?i).*((digest|hash).*|(block|parent)(id)?)");
    private static final Map<String, Boolean> IS_DIGEST_NAME = new ConcurrentHashMap<>();

    private static final int MAX_COMMANDS = 2;

    /** A type is not read further if this many of its first messages have no digest. */
    private static final int MAX_MISSES = 5_000;

    private final Supplier<? extends Iterable<?>> newMessages;
    private final Map<Long, Integer> numbers = new HashMap<>();
    private final Map<Long, List<Operation>> contents = new HashMap<>();

    /** For each digest, an object that has it as a field. One without other fields supplies its text. */
    private final Map<Long, Object> holdersByDigest = new HashMap<>();

    /** The number of messages read of each type, or -1 once one had a digest. */
    private final Map<Class<?>, Integer> missesByType = new HashMap<>();

    /**
     * Creates a dictionary that reads messages only when a digest is looked up.
     *
     * @param newMessages returns the messages of the run that it has not returned before
     */
    public Digests(Supplier<? extends Iterable<?>> newMessages) {
        this.newMessages = newMessages;
    }

    /** Returns the dictionary of a finished run. */
    public static Digests of(Supplier<? extends Iterable<?>> allMessages) {
        AtomicBoolean isRead = new AtomicBoolean();
        return new Digests(() -> isRead.getAndSet(true) ? List.of() : allMessages.get());
    }

    /** Returns whether a field holds a digest. */
    public static boolean isDigest(String field, @Nullable Object value) {
        return value instanceof Long number && isLarge(number) && isDigestName(field);
    }

    private static boolean isLarge(long number) {
        return number <= -MIN_MAGNITUDE || number >= MIN_MAGNITUDE;
    }

    static boolean isDigestName(String field) {
        return IS_DIGEST_NAME.computeIfAbsent(
                field, name -> DIGEST_NAME.matcher(name).matches());
    }

    /** Returns the commands that a digest stands for; none if they are unknown. */
    public List<Operation> commands(long digest) {
        learnNewMessages();
        return contents.getOrDefault(digest, List.of());
    }

    /** Returns whether a number is a digest: its field is named like one, or a message has it in such a field. */
    boolean isKnown(String field, long number) {
        return isDigest(field, number) || holdersByDigest.containsKey(number);
    }

    /** Returns the name of the digest of a value, if a message contains that digest. */
    Optional<String> nameOf(Message value) {
        learnNewMessages();
        Object holder = holdersByDigest.isEmpty() ? null : holdersByDigest.get(value.contentHash());
        return Optional.ofNullable(holder)
                .map(known -> ContentText.hasVisibleParts(known) ? shortName(value.contentHash()) : known.toString());
    }

    private String shortName(long digest) {
        return "D" + numbers.computeIfAbsent(digest, first -> numbers.size() + 1);
    }

    String name(long digest) {
        String name = shortName(digest);
        List<Operation> commands = commands(digest);
        String more = commands.size() > MAX_COMMANDS ? " and " + (commands.size() - MAX_COMMANDS) + " more)" : ")";
        return commands.isEmpty()
                ? name
                : commands.stream()
                        .limit(MAX_COMMANDS)
                        .map(ContentText::of)
                        .collect(Collectors.joining(", ", name + "(", more));
    }

    /** The copies of a broadcast are one object, which is read only once. */
    private void learnNewMessages() {
        Iterator<?> messages = newMessages.get().iterator();
        if (messages.hasNext()) {
            Iterators.filter(Iterators.filter(messages, this::mayHaveDigest), Sets.newIdentityHashSet()::add)
                    .forEachRemaining(this::learn);
        }
    }

    private boolean mayHaveDigest(Object message) {
        return missesByType.getOrDefault(message.getClass(), 0) != MAX_MISSES;
    }

    private void learn(Object message) {
        int misses = missesByType.getOrDefault(message.getClass(), 0);
        List<Map.Entry<Long, Object>> holders = new ArrayList<>();
        boolean[] mayHaveCommands = {!contents.isEmpty()};
        Parts.visitObjects(message, (_, part) -> {
            mayHaveCommands[0] |= part instanceof Operation;
            if (!ClassShape.isScalar(part)) {
                learnFields(part, holders);
            }
            return !(part instanceof Operation);
        });
        missesByType.put(message.getClass(), holders.isEmpty() && misses >= 0 ? misses + 1 : -1);
        for (Map.Entry<Long, Object> holder : holders.reversed()) {
            // a Byzantine node can pair a digest with other content, so trust the digest that the content itself has
            boolean isClaim =
                    holder.getValue() instanceof Record && holder.getValue() instanceof Message && holders.size() > 1;
            if (mayHaveCommands[0] && !isClaim && !contents.containsKey(holder.getKey())) {
                List<Operation> commands = commandsIn(holder.getValue());
                if (!commands.isEmpty()) {
                    contents.put(holder.getKey(), commands);
                }
            }
        }
    }

    /** Records the digests in the fields of an object. Those that may be of the object's own content are added to a list. */
    private void learnFields(Object part, List<Map.Entry<Long, Object>> holders) {
        for (Field field : ClassShape.of(part).digestFields()) {
            if (ClassShape.read(field, part) instanceof Long digest && isLarge(digest)) {
                if (part instanceof Record || part instanceof Message) {
                    holdersByDigest.putIfAbsent(digest, part);
                }
                if (field.getName().equals("digest") || (field.getName().equals("hash") && part instanceof Record)) {
                    holders.add(Map.entry(digest, part));
                }
            }
        }
    }

    private List<Operation> commandsIn(Object holder) {
        Set<Operation> commands = new LinkedHashSet<>();
        Parts.visit(holder, (field, part) -> {
            if (part instanceof Operation operation) {
                commands.add(operation);
            } else if (isDigest(field, part)) {
                commands.addAll(contents.getOrDefault((Long) part, List.of()));
            }
            return !(part instanceof Operation);
        });
        return List.copyOf(commands);
    }
}
