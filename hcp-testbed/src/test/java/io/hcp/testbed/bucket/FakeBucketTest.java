package io.hcp.testbed.bucket;

import io.hcp.api.bucket.Bucket;
import io.hcp.testbed.fake.FakeBucket;

class FakeBucketTest implements BucketContract {
    @Override
    public Bucket bucket() {
        return new FakeBucket();
    }

    @Override
    public Bucket locking() {
        FakeBucket bucket = new FakeBucket();
        bucket.lock(name -> true);
        return bucket;
    }
}
