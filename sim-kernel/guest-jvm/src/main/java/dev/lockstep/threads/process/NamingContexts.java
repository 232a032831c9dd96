package dev.lockstep.threads.process;

import com.google.common.base.Splitter;
import dev.lockstep.threads.http.Urls;
import dev.lockstep.threads.jdk.SystemProperties;
import dev.lockstep.threads.scheduler.GapTracker;
import dev.lockstep.threads.scheduler.Incarnation;
import dev.lockstep.threads.substitution.Replaces;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.util.Collections;
import java.util.Hashtable;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import javax.naming.ConfigurationException;
import javax.naming.Context;
import javax.naming.InitialContext;
import javax.naming.Name;
import javax.naming.NamingException;
import javax.naming.NoInitialContextException;
import javax.naming.Reference;
import javax.naming.Referenceable;
import javax.naming.directory.InitialDirContext;
import javax.naming.ldap.Control;
import javax.naming.ldap.InitialLdapContext;
import javax.naming.spi.InitialContextFactory;
import javax.naming.spi.InitialContextFactoryBuilder;
import javax.naming.spi.NamingManager;
import javax.naming.spi.ObjectFactory;
import javax.naming.spi.ObjectFactoryBuilder;
import org.jspecify.annotations.Nullable;

/** JNDI with the providers on the guest's class path. The JDK's own providers reach the network, and appear to be absent. */
@SuppressWarnings("BanJNDI") // the lookups are the guest's own
public final class NamingContexts {
    private static final Set<String> SCHEMES_OF_JDK = Set.of("dns", "ldap", "ldaps", "rmi");
    private static final List<String> SYSTEM_PROPERTIES = List.of(
            Context.INITIAL_CONTEXT_FACTORY,
            Context.OBJECT_FACTORIES,
            Context.URL_PKG_PREFIXES,
            Context.STATE_FACTORIES,
            Context.PROVIDER_URL,
            Context.DNS_URL);
    private static final Set<String> LISTS =
            Set.of(Context.OBJECT_FACTORIES, Context.URL_PKG_PREFIXES, Context.STATE_FACTORIES);

    private @Nullable InitialContextFactoryBuilder contextBuilder;
    private @Nullable ObjectFactoryBuilder objectBuilder;

    private NamingContexts() {}

    @Replaces(NamingManager.class)
    public static void setInitialContextFactoryBuilder(InitialContextFactoryBuilder builder) {
        if (hasInitialContextFactoryBuilder()) {
            throw new IllegalStateException("InitialContextFactoryBuilder already set");
        }
        current().contextBuilder = builder;
    }

    @Replaces(NamingManager.class)
    public static boolean hasInitialContextFactoryBuilder() {
        return current().contextBuilder != null;
    }

    @Replaces(NamingManager.class)
    public static void setObjectFactoryBuilder(ObjectFactoryBuilder builder) {
        if (current().objectBuilder != null) {
            throw new IllegalStateException("ObjectFactoryBuilder already set");
        }
        current().objectBuilder = builder;
    }

    @Replaces(NamingManager.class)
    public static Context getInitialContext(@Nullable Hashtable<?, ?> environment) throws NamingException {
        InitialContextFactoryBuilder builder = current().contextBuilder;
        if (builder != null) {
            return builder.createInitialContextFactory(environment).getInitialContext(environment);
        }
        if (environment == null || !(environment.get(Context.INITIAL_CONTEXT_FACTORY) instanceof String name)) {
            throw new NoInitialContextException(
                    "Need to specify class name in environment or system property, or in an application resource file: "
                            + Context.INITIAL_CONTEXT_FACTORY);
        }
        try {
            if (Plugins.isOfJdk(name)) {
                throw refuse(name);
            }
            return Plugins.create(name, InitialContextFactory.class).getInitialContext(environment);
        } catch (ReflectiveOperationException e) {
            NamingException failure = new NoInitialContextException("Cannot instantiate class: " + name);
            failure.setRootCause(e);
            throw failure;
        }
    }

    @Replaces(NamingManager.class)
    public static @Nullable Context getURLContext(String scheme, @Nullable Hashtable<?, ?> environment)
            throws NamingException {
        for (String prefix : listIn(environment, Context.URL_PKG_PREFIXES)) {
            Optional<ObjectFactory> factory = Plugins.createIfPresent(
                    prefix + "." + scheme + "." + scheme + "URLContextFactory", ObjectFactory.class);
            if (factory.isPresent()) {
                return contextFrom(factory.get(), environment);
            }
        }
        if (SCHEMES_OF_JDK.contains(scheme)) {
            throw refuse("a name that begins with " + scheme + ":");
        }
        return null;
    }

    @Replaces(NamingManager.class)
    public static @Nullable Object getObjectInstance(
            @Nullable Object described,
            @Nullable Name name,
            @Nullable Context context,
            @Nullable Hashtable<?, ?> environment)
            throws Exception {
        ObjectFactoryBuilder builder = current().objectBuilder;
        if (builder != null) {
            return builder.createObjectFactory(described, environment)
                    .getObjectInstance(described, name, context, environment);
        }
        Object source = described instanceof Referenceable referenceable ? referenceable.getReference() : described;
        String own = source instanceof Reference reference ? reference.getFactoryClassName() : null;
        for (String className : own == null ? listIn(environment, Context.OBJECT_FACTORIES) : List.of(own)) {
            Optional<ObjectFactory> factory = Plugins.createIfPresent(className, ObjectFactory.class);
            Object object =
                    factory.isEmpty() ? null : factory.get().getObjectInstance(source, name, context, environment);
            if (object != null) {
                return object;
            }
        }
        return described;
    }

    @Replaces(InitialContext.class)
    public static Object doLookup(String name) throws NamingException {
        return new GuestContext().lookup(name);
    }

    @Replaces(InitialContext.class)
    public static Object doLookup(Name name) throws NamingException {
        return new GuestContext().lookup(name);
    }

    private static Context contextFrom(ObjectFactory factory, @Nullable Hashtable<?, ?> environment)
            throws NamingException {
        try {
            return (Context) factory.getObjectInstance(null, null, null, environment);
        } catch (NamingException e) {
            throw e;
        } catch (Exception e) {
            NamingException failure = new NamingException();
            failure.setRootCause(e);
            throw failure;
        }
    }

    private static List<String> listIn(@Nullable Hashtable<?, ?> environment, String key) {
        return environment != null && environment.get(key) instanceof String list
                ? Splitter.on(':').omitEmptyStrings().splitToList(list)
                : List.of();
    }

    private static NamingException refuse(String provider) {
        return GapTracker.refuse(
                NoInitialContextException::new,
                "it uses a naming provider of the JDK that opens real sockets (javax.naming.InitialContext with "
                        + provider + "); configure it without that directory");
    }

    /** Completes an environment from the system properties and from each {@code jndi.properties}. */
    private static Hashtable<Object, Object> completed(@Nullable Hashtable<?, ?> given) throws NamingException {
        Hashtable<Object, Object> environment = given == null ? new Hashtable<>() : new Hashtable<>(given);
        SYSTEM_PROPERTIES.forEach(name -> environment.computeIfAbsent(name, key -> SystemProperties.getProperty(name)));
        try {
            for (URL file : Collections.list(Plugins.loader().getResources("jndi.properties"))) {
                Properties properties = new Properties();
                try (InputStream in = Urls.openStream(file)) {
                    properties.load(in);
                }
                properties.forEach((key, value) -> environment.merge(
                        key, value, (earlier, later) -> LISTS.contains(key) ? earlier + ":" + later : earlier));
            }
        } catch (IOException e) {
            NamingException failure = new ConfigurationException("Error reading application resource file");
            failure.setRootCause(e);
            throw failure;
        }
        return environment;
    }

    /** Returns the context for the URL scheme of a name, or null if the default context serves the name. */
    private static @Nullable Context urlContextOf(String name, Hashtable<?, ?> environment) throws NamingException {
        int colon = name.indexOf(':');
        int slash = name.indexOf('/');
        return colon > 0 && (slash < 0 || colon < slash) && !hasInitialContextFactoryBuilder()
                ? getURLContext(name.substring(0, colon), environment)
                : null;
    }

    private static NamingContexts current() {
        return Incarnation.current().service(NamingContexts.class, NamingContexts::new);
    }

    /** An initial context with the guest's environment and providers. */
    @Replaces(InitialContext.class)
    public static class GuestContext extends InitialContext {
        public GuestContext() throws NamingException {}

        public GuestContext(@Nullable Hashtable<?, ?> environment) throws NamingException {
            super(environment);
        }

        protected GuestContext(boolean isLazy) throws NamingException {
            super(isLazy);
        }

        @Override
        protected void init(@Nullable Hashtable<?, ?> environment) throws NamingException {
            myProps = completed(environment);
            if (myProps.containsKey(INITIAL_CONTEXT_FACTORY)) {
                var _ = getDefaultInitCtx();
            }
        }

        @Override
        protected Context getDefaultInitCtx() throws NamingException {
            if (!gotDefault) {
                defaultInitCtx = getInitialContext(myProps);
                gotDefault = true;
            }
            return super.getDefaultInitCtx();
        }

        @Override
        protected Context getURLOrDefaultInitCtx(String name) throws NamingException {
            Context context = urlContextOf(name, myProps);
            return context == null ? getDefaultInitCtx() : context;
        }

        @Override
        protected Context getURLOrDefaultInitCtx(Name name) throws NamingException {
            return getURLOrDefaultInitCtx(name.isEmpty() ? "" : name.get(0));
        }
    }

    /** The same for directories. */
    @Replaces(InitialDirContext.class)
    public static class GuestDirContext extends InitialDirContext {
        public GuestDirContext() throws NamingException {}

        public GuestDirContext(@Nullable Hashtable<?, ?> environment) throws NamingException {
            super(environment);
        }

        protected GuestDirContext(boolean isLazy) throws NamingException {
            super(isLazy);
        }

        @Override
        protected void init(@Nullable Hashtable<?, ?> environment) throws NamingException {
            myProps = completed(environment);
            if (myProps.containsKey(INITIAL_CONTEXT_FACTORY)) {
                var _ = getDefaultInitCtx();
            }
        }

        @Override
        protected Context getDefaultInitCtx() throws NamingException {
            if (!gotDefault) {
                defaultInitCtx = getInitialContext(myProps);
                gotDefault = true;
            }
            return super.getDefaultInitCtx();
        }

        @Override
        protected Context getURLOrDefaultInitCtx(String name) throws NamingException {
            Context context = urlContextOf(name, myProps);
            return context == null ? getDefaultInitCtx() : context;
        }

        @Override
        protected Context getURLOrDefaultInitCtx(Name name) throws NamingException {
            return getURLOrDefaultInitCtx(name.isEmpty() ? "" : name.get(0));
        }
    }

    /** The same for LDAP. */
    @Replaces(InitialLdapContext.class)
    public static class GuestLdapContext extends InitialLdapContext {
        public GuestLdapContext() throws NamingException {}

        public GuestLdapContext(@Nullable Hashtable<?, ?> environment, Control @Nullable [] controls)
                throws NamingException {
            super(environment, controls);
        }

        @Override
        protected void init(@Nullable Hashtable<?, ?> environment) throws NamingException {
            myProps = completed(environment);
            if (myProps.containsKey(INITIAL_CONTEXT_FACTORY)) {
                var _ = getDefaultInitCtx();
            }
        }

        @Override
        protected Context getDefaultInitCtx() throws NamingException {
            if (!gotDefault) {
                defaultInitCtx = getInitialContext(myProps);
                gotDefault = true;
            }
            return super.getDefaultInitCtx();
        }

        @Override
        protected Context getURLOrDefaultInitCtx(String name) throws NamingException {
            Context context = urlContextOf(name, myProps);
            return context == null ? getDefaultInitCtx() : context;
        }

        @Override
        protected Context getURLOrDefaultInitCtx(Name name) throws NamingException {
            return getURLOrDefaultInitCtx(name.isEmpty() ? "" : name.get(0));
        }
    }
}
