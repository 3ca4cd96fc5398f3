package io.barnabas.tier;

import io.barnabas.storage.tier.StoreSettings;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.SdkException;

/** Explains failures of the SDK to the operator. It leaves out the text of a server's error, which may repeat a key or token. */
final class S3Failures {
    private static final Pattern KMS_ACTION = Pattern.compile("kms:(GenerateDataKey|Decrypt)");

    /** The SDK keeps only the message of each source of credentials that has failed, and joins them in one text. */
    private static final Pattern SOURCE = Pattern.compile(
            "(WebIdentityTokenFile|Profile)CredentialsProvider\\(.*?\\): (.*?)(?=, \\w+CredentialsProvider\\()",
            Pattern.DOTALL);

    private static final List<String> NOT_CONFIGURED =
            List.of("Either the environment variable", "Profile file contained no credentials");
    private static final Pattern REFUSAL = Pattern.compile("\\(Service: (\\w+), Status Code: (\\d+)");

    private S3Failures() {}

    /** @param permission the one that the failed request needs */
    static IOException explain(SdkException failure, StoreSettings settings, String permission) {
        return new IOException("Cannot use " + settings.location() + ": "
                + (failure instanceof AwsServiceException refusal && refusal.awsErrorDetails() != null
                        ? ofServer(refusal.awsErrorDetails(), permission)
                        : ofClient(failure)));
    }

    private static String ofServer(AwsErrorDetails error, String permission) {
        String code = Objects.toString(
                error.errorCode(), "HTTP " + error.sdkHttpResponse().statusCode());
        return switch (code) {
            case "NoSuchBucket", "InvalidBucketName" ->
                "the bucket does not exist. Create it, or correct barnabas.tier.url.";
            case "PermanentRedirect",
                    "AuthorizationHeaderMalformed",
                    "IllegalLocationConstraintException",
                    "InvalidRegion",
                    "HTTP 301" ->
                "the bucket is in another region (" + code + "). Set barnabas.tier.s3.region to "
                        + error.sdkHttpResponse()
                                .firstMatchingHeader("x-amz-bucket-region")
                                .orElse("that region")
                        + ".";
            case "InvalidAccessKeyId" ->
                "the store does not know the access key. Correct AWS_ACCESS_KEY_ID or the profile, or the endpoint.";
            case "SignatureDoesNotMatch" ->
                "the secret key does not fit the access key. Correct AWS_SECRET_ACCESS_KEY or the profile.";
            case "ExpiredToken", "InvalidToken", "TokenRefreshRequired" ->
                "the session token is not valid (" + code
                        + "). Renew AWS_SESSION_TOKEN, or use a role, whose tokens renew themselves.";
            case "RequestTimeTooSkewed" ->
                "the clocks of this machine and of the store are too far apart. Synchronize both with NTP.";
            case "InvalidObjectState" ->
                "an object is in an archive storage class, from which it cannot be read. Restore the objects with"
                        + " aws s3api restore-object, and remove the lifecycle rule that archives them.";
            case "AccessDenied", "HTTP 403", "KMS.AccessDeniedException" ->
                "access is denied. Check that the broker has the right credentials, and allow them "
                        + lacking(error, permission) + ".";
            default ->
                "the store responds with " + code
                        + ". If that lasts, check it, barnabas.tier.s3.endpoint and barnabas.tier.s3.path.style.";
        };
    }

    /** A bucket that encrypts with KMS needs permissions on its key, and only the text says that these are missing. */
    private static String lacking(AwsErrorDetails error, String permission) {
        Matcher kms = KMS_ACTION.matcher(String.valueOf(error.errorMessage()));
        return kms.find() ? kms.group() + " on the bucket's KMS key" : permission;
    }

    private static String ofCredentials(String source, String reason) {
        Matcher refusal = REFUSAL.matcher(reason);
        if (refusal.find()) {
            String status = " (HTTP " + refusal.group(2) + "). ";
            return refusal.group(1).equals("Sts")
                    ? "STS has refused the role" + status
                            + "Check the role's ARN and trust policy, and the token or keys that assume it."
                    : "IAM Identity Center has refused the profile" + status
                            + "Run aws sso login, and check its account and role.";
        }
        String shown = " (" + reason.replaceFirst("\\.$", "") + "). ";
        return source.equals("Profile")
                ? "the AWS profile gives no credentials" + shown
                        + "Correct it, or run aws sso login if it uses IAM Identity Center."
                : "the web identity gives no credentials" + shown
                        + "Check AWS_WEB_IDENTITY_TOKEN_FILE, and that STS can be reached.";
    }

    private static String ofClient(SdkException failure) {
        // These two have no class of their own.
        String message = String.valueOf(failure.getMessage());
        if (message.startsWith("Unable to load credentials")) {
            // The text first lists the sources without their messages.
            return SOURCE.matcher(message.substring(message.indexOf(" : [") + 1))
                    .results()
                    .filter(source -> NOT_CONFIGURED.stream().noneMatch(source.group(2)::startsWith))
                    .map(source -> ofCredentials(source.group(1), source.group(2)))
                    .findFirst()
                    .orElse(
                            "there are no credentials. Set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or give the machine a role.");
        }
        if (message.startsWith("Unable to load region")) {
            return "the region is unknown. Set barnabas.tier.s3.region.";
        }
        Throwable cause = Objects.requireNonNullElse(failure.getCause(), failure);
        return cause.toString().replaceFirst("\\.$", "")
                + (cause instanceof SSLException
                        ? ". Check the scheme of barnabas.tier.s3.endpoint, and that Java trusts the store's certificate."
                        : ". Check the network, that the store runs, and barnabas.tier.s3.endpoint.");
    }
}
