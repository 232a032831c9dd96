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
}
