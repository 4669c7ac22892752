package io.hcp.datastore.s3;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import java.lang.reflect.Proxy;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.s3.S3Client;

class S3BucketTest {
    @Test
    void delete_attemptAbortedWhileItWaitsForAConnection_isAnIoError() {
        S3Client client = (S3Client) Proxy.newProxyInstance(
                S3Client.class.getClassLoader(), new Class<?>[] {S3Client.class}, (self, method, arguments) -> {
                    throw new CancellationException();
                });
        S3Bucket bucket = new S3Bucket(client, S3Location.parse("s3://backups"), Optional.empty());

        assertThatExceptionOfType(HcpException.class)
                .isThrownBy(() -> bucket.delete("acme.age"))
                .withMessageContaining("CancellationException")
                .returns(ErrorKind.IO, HcpException::kind);
    }
}
