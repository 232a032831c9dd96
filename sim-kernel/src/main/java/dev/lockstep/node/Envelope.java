package dev.lockstep.node;

/** A message that carries another one and takes its type name. Code that reads a message's fields reads the carried one. */
@Internal
public interface Envelope extends Message, Displayed {

    /** Returns the carried message. */
    @Internal
    Message value();

    @Override
    @Internal
    default Object displayed() {
        return value();
    }

    @Override
    default String kindName() {
        return value().kindName();
    }

    /** Returns the message inside all envelopes. */
    @Internal
    static Message open(Message message) {
        return message instanceof Envelope envelope ? open(envelope.value()) : message;
    }

    /** Returns the outermost of a message and those inside it that has the type, or else the innermost. */
    @Internal
    static Message openUntil(Class<?> type, Message message) {
        return !type.isInstance(message) && message instanceof Envelope envelope
                ? openUntil(type, envelope.value())
                : message;
    }
}
