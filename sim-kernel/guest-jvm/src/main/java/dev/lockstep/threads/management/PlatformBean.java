package dev.lockstep.threads.management;

import java.lang.management.PlatformManagedObject;
import javax.management.ListenerNotFoundException;
import javax.management.MBeanNotificationInfo;
import javax.management.MalformedObjectNameException;
import javax.management.NotificationBroadcasterSupport;
import javax.management.NotificationEmitter;
import javax.management.NotificationFilter;
import javax.management.NotificationListener;
import javax.management.ObjectName;
import org.jspecify.annotations.Nullable;

/** A bean of the platform. The classes are public, because libraries call their methods by reflection. */
public abstract class PlatformBean implements PlatformManagedObject {
    private final String objectName;

    PlatformBean(String objectName) {
        this.objectName = objectName;
    }

    @Override
    public ObjectName getObjectName() {
        try {
            return new ObjectName(objectName);
        } catch (MalformedObjectNameException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return this == other;
    }

    @Override
    public int hashCode() {
        return objectName.hashCode();
    }

    /** A bean that accepts listeners. It never notifies them, because the guest sees no collections and no shortage of memory. */
    public abstract static class Emitter extends PlatformBean implements NotificationEmitter {
        private final NotificationBroadcasterSupport listeners = new NotificationBroadcasterSupport();

        Emitter(String objectName) {
            super(objectName);
        }

        @Override
        public void addNotificationListener(
                NotificationListener listener, @Nullable NotificationFilter filter, @Nullable Object handback) {
            listeners.addNotificationListener(listener, filter, handback);
        }

        @Override
        public void removeNotificationListener(NotificationListener listener) throws ListenerNotFoundException {
            listeners.removeNotificationListener(listener);
        }

        @Override
        public void removeNotificationListener(
                NotificationListener listener, @Nullable NotificationFilter filter, @Nullable Object handback)
                throws ListenerNotFoundException {
            listeners.removeNotificationListener(listener, filter, handback);
        }

        @Override
        public MBeanNotificationInfo[] getNotificationInfo() {
            return listeners.getNotificationInfo();
        }
    }
}
