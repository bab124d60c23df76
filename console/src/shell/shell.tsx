/** The frame around every page: navigation, search box, manual, language, light or dark theme, sign-out. */
import { GlobalOutlined, LogoutOutlined, MoonOutlined, SunOutlined, UserOutlined } from '@ant-design/icons';
import { Button, Flex, Tooltip } from 'antd';
import { Link, Outlet } from 'react-router';
import { stopQueries } from '../api/query-client.ts';
import { ManualLink } from '../manual/manual-link.tsx';
import { DemoGuide } from '../overview/demo-guide.tsx';
import { HoldBanner } from '../payments/hold/hold-banner.tsx';
import { LOCALES, useLanguage, useTexts } from '../texts/language.ts';
import { useMe } from '../use-has-role.ts';
import { Menu, Views } from './menu.tsx';
import { useColourMode } from './mode-context.ts';
import { SearchBox } from './search-box.tsx';

export function Shell() {
  const { shell } = useTexts();
  return (
    <div className="shell">
      <a className="skip" href="#content">
        {shell.skipToContent}
      </a>
      <Menu />
      <header>
        <SearchBox />
        <Preferences />
      </header>
      <main id="content" tabIndex={-1}>
        <HoldBanner />
        <DemoGuide />
        <Views />
        <Outlet />
      </main>
    </div>
  );
}

function Preferences() {
  const { language, texts, choose } = useLanguage();
  const colours = useColourMode();
  const dark = colours.mode === 'dark';
  const other = language === 'zh' ? 'en' : 'zh';
  return (
    <Flex gap={4}>
      <ManualLink />
      <Button type="text" icon={<GlobalOutlined />} onClick={() => choose(other)}>
        <span lang={LOCALES[other]}>{texts.shell.otherLanguage}</span>
      </Button>
      <Tooltip title={texts.shell.theme}>
        <Button
          type="text"
          aria-label={texts.shell.theme}
          icon={dark ? <SunOutlined /> : <MoonOutlined />}
          onClick={() => colours.choose(dark ? 'light' : 'dark')}
        />
      </Tooltip>
      <Link to="/account" className="account">
        <UserOutlined aria-hidden /> <span>{useMe()?.name}</span>
      </Link>
      <form method="post" action="/admin/logout" onSubmit={stopQueries}>
        <Tooltip title={texts.shell.signOut}>
          <Button type="text" htmlType="submit" aria-label={texts.shell.signOut} icon={<LogoutOutlined />} />
        </Tooltip>
      </form>
    </Flex>
  );
}
