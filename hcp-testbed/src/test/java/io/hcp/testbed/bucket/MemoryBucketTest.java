package io.hcp.testbed.bucket;

import io.hcp.api.bucket.Bucket;

class MemoryBucketTest implements BucketContract {
    @Override
    public Bucket bucket() {
        return new MemoryBucket();
    }

    @Override
    public Bucket locking() {
        MemoryBucket bucket = new MemoryBucket();
        bucket.lock(name -> true);
        return bucket;
    }
}
