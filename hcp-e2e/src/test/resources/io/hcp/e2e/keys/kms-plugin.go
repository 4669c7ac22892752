// A KMS v2 plugin for tests. Its key comes from the environment, in place of a key management service.
package main

import (
	"context"
	"crypto/aes"
	"crypto/cipher"
	"crypto/sha256"
	"log"
	"os"
	"time"

	"k8s.io/kms/pkg/service"
)

type plugin struct{ aead cipher.AEAD }

func (p plugin) Encrypt(_ context.Context, _ string, data []byte) (*service.EncryptResponse, error) {
	return &service.EncryptResponse{Ciphertext: p.aead.Seal(nil, nil, data, nil), KeyID: "1"}, nil
}

func (p plugin) Decrypt(_ context.Context, _ string, request *service.DecryptRequest) ([]byte, error) {
	return p.aead.Open(nil, nil, request.Ciphertext, nil)
}

func (p plugin) Status(context.Context) (*service.StatusResponse, error) {
	return &service.StatusResponse{Version: "v2", Healthz: "ok", KeyID: "1"}, nil
}

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

func main() {
	if os.Getenv("KEY") == "" {
		log.Fatal("KEY is not set")
	}
	key := sha256.Sum256([]byte(os.Getenv("KEY")))
	aead := must(cipher.NewGCMWithRandomNonce(must(aes.NewCipher(key[:]))))
	log.Fatal(service.NewGRPCService(os.Args[1], 3*time.Second, plugin{aead}).ListenAndServe())
}
