package dev.lockstep.threads.security;

import dev.lockstep.hosting.Services;
import dev.lockstep.threads.scheduler.Incarnation;
import dev.lockstep.threads.scheduler.JdkInternals;
import dev.lockstep.threads.substitution.Replaces;
import dev.lockstep.threads.substitution.ReplacesInternal;
import java.lang.invoke.MethodHandle;
import java.lang.reflect.Method;
import java.security.GeneralSecurityException;
import java.security.cert.CertPath;
import java.security.cert.CertPathBuilder;
import java.security.cert.CertPathBuilderResult;
import java.security.cert.CertPathParameters;
import java.security.cert.CertPathValidator;
import java.security.cert.CertPathValidatorResult;
import java.security.cert.CertStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.PKIXParameters;
import java.security.cert.X509CertSelector;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.Date;
import java.util.List;

/**
 * Validates certificates by the node's clock instead of the machine's. A run begins on 2020-01-01, before a user's
 * certificates were issued, so one that starts after the first week is validated at its start.
 */
@SuppressWarnings("JavaUtilDate") // the API of certificates
public final class Certificates {
    private static final String VALIDATOR = "sun/security/validator/Validator";
    private static final Instant END_OF_FIRST_WEEK = Services.BEGINNING.plus(Duration.ofDays(7));

    private Certificates() {}

    @Replaces(value = X509Certificate.class, delegates = true)
    public static void checkValidity(X509Certificate certificate) throws CertificateException {
        certificate.checkValidity(dateFor(List.of(certificate)));
    }

    @Replaces(CertPathValidator.class)
    public static CertPathValidatorResult validate(
            CertPathValidator validator, CertPath path, CertPathParameters parameters) throws GeneralSecurityException {
        return validator.validate(path, dated(parameters, path.getCertificates()));
    }

    @ReplacesInternal(VALIDATOR)
    public static X509Certificate[] validate(
            Object validator,
            X509Certificate[] chain,
            Object others,
            Object responses,
            Object constraints,
            Object parameter)
            throws Throwable {
        boolean hasDate = validator.getClass().getSimpleName().equals("PKIXValidator")
                && ((PKIXParameters) Validators.PARAMETERS.invoke(validator)).getDate() != null;
        if (!hasDate) {
            Validators.SET_DATE.invoke(validator, dateFor(Arrays.asList(chain)));
        }
        return (X509Certificate[])
                Validators.VALIDATE.invoke(validator, chain, others, responses, constraints, parameter);
    }

    @Replaces(CertPathBuilder.class)
    public static CertPathBuilderResult build(CertPathBuilder builder, CertPathParameters parameters)
            throws GeneralSecurityException {
        List<Certificate> candidates = new ArrayList<>();
        if (parameters instanceof PKIXParameters pkix) {
            if (pkix.getTargetCertConstraints() instanceof X509CertSelector target && target.getCertificate() != null) {
                candidates.add(target.getCertificate());
            }
            for (CertStore store : pkix.getCertStores()) {
                candidates.addAll(store.getCertificates(new X509CertSelector()));
            }
        }
        return builder.build(dated(parameters, candidates));
    }

    /** The JDK's order depends on the identity hashes of trust anchors, and a handshake lists the authorities in it. */
    @ReplacesInternal(VALIDATOR)
    public static Collection<X509Certificate> getTrustedCertificates(Object validator) throws Throwable {
        return ((Collection<?>) Validators.TRUSTED.invoke(validator))
                .stream()
                        .map(X509Certificate.class::cast)
                        .sorted(Comparator.comparing(X509Certificate::getSignature, Arrays::compare))
                        .toList();
    }

    private static CertPathParameters dated(CertPathParameters parameters, List<? extends Certificate> chain) {
        if (parameters instanceof PKIXParameters pkix && pkix.getDate() == null) {
            PKIXParameters copy = (PKIXParameters) pkix.clone();
            copy.setDate(dateFor(chain));
            return copy;
        }
        return parameters;
    }

    private static Date dateFor(List<? extends Certificate> chain) {
        Instant date = Instant.ofEpochSecond(0, Incarnation.current().epochNanos());
        for (Certificate certificate : chain) {
            if (certificate instanceof X509Certificate x509) {
                Instant start = x509.getNotBefore().toInstant();
                if (!start.isBefore(END_OF_FIRST_WEEK) && start.isAfter(date)) {
                    date = start;
                }
            }
        }
        return Date.from(date);
    }

    private static final class Validators {
        static final MethodHandle VALIDATE = find("Validator", "validate", 5);
        static final MethodHandle SET_DATE = find("Validator", "setValidationDate", 1);
        static final MethodHandle TRUSTED = find("Validator", "getTrustedCertificates", 0);
        static final MethodHandle PARAMETERS = find("PKIXValidator", "getParameters", 0);

        private static MethodHandle find(String type, String name, int parameters) {
            try {
                for (Method method :
                        Class.forName("sun.security.validator." + type).getMethods()) {
                    if (method.getName().equals(name) && method.getParameterCount() == parameters) {
                        return JdkInternals.privilegedLookup().unreflect(method);
                    }
                }
                throw new NoSuchMethodException(name);
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException("this JDK lacks " + type + "." + name, e);
            }
        }
    }
}
