package remote

// The library's names in 2026.
type (
	RemoteError = RemoteObjectError
	CalleeStub  = Service
	Callee      interface {
		Start() error
		Stop() error
		IsRunning() bool
		GetCallCount() int
	}
)

func (s *Service) GetCallCount() int { return s.calls }

func NewCalleeStub(methods, object any, address string, lossy, delayed bool) (Callee, error) {
	return NewService(methods, object, portOf(address), lossy, delayed)
}

func CallerStubCreator(stub any, address string, lossy, delayed bool) error {
	return StubFactory(stub, address, lossy, delayed)
}
