/** The frame of a page: its title (also in the browser's tab), a text below it, buttons, and missing roles. */
import { Flex, Typography } from 'antd';
import { type ReactNode, useEffect } from 'react';
import { MissingRoles } from './missing-roles.tsx';

interface PageProps {
  readonly title: string;
  /** Text below the title. */
  readonly about?: ReactNode;
  /** Buttons on the right. */
  readonly actions?: ReactNode;
  readonly children: ReactNode;
}

export function Page({ title, about, actions, children }: PageProps) {
  useEffect(() => {
    document.title = `${title} · Rooftally`;
  }, [title]);
  return (
    <MissingRoles>
      {(notice) => (
        <Flex vertical gap={12} style={{ maxWidth: 1320, margin: '0 auto' }}>
          <Flex justify="space-between" align="flex-start" gap="8px 16px" wrap>
            <Flex align="baseline" gap="0 14px" wrap style={{ flex: '1 1 320px' }}>
              <Typography.Title
                level={1}
                style={{ fontSize: 22, fontWeight: 500, lineHeight: '32px', margin: 0 }}
              >
                {title}
              </Typography.Title>
              {about === undefined ? null : <Typography.Text type="secondary">{about}</Typography.Text>}
            </Flex>
            {actions === undefined ? null : (
              <Flex gap={8} wrap>
                {actions}
              </Flex>
            )}
          </Flex>
          {children}
          {notice}
        </Flex>
      )}
    </MissingRoles>
  );
}
